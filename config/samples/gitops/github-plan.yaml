# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Shows the plan of each pull request in the summary of the job. It needs no access to a cluster.
# Copy this file to .github/workflows in your repository, and set PLUGIN_URL.
name: plan
on: pull_request
permissions:
  contents: read
  statuses: read
  pull-requests: write
env:
  # The plugin in the version of your operator.
  PLUGIN_URL: https://downloads.example.org/kubectl-cinder-VERSION-linux-amd64.tar.gz
  # The start of the commit status with which Flux marks an applied commit; see github-status.yaml.
  # Another tool must write it with the description "reconciliation succeeded".
  APPLIED: kustomization/cinder-sites/
jobs:
  plan:
    runs-on: ubuntu-latest
    steps:
    - uses: actions/checkout@v7
      with: {fetch-depth: 31, persist-credentials: false}
    - name: Install the plugin
      run: curl -fsSL "$PLUGIN_URL" | tar -xz -C "$RUNNER_TEMP" kubectl-cinder
    # HEAD is the merge of the pull request, so its first parent is the target branch. Flux and Argo CD apply only the
    # newest commit, so the plan begins at the last one that is marked as applied. Flux marks a commit as failed if a region
    # is not ready, although the hub has it, so a second plan begins at the newest one.
    # A change or a loss passes. An error or a refusal fails.
    - name: Plan
      env: {GH_TOKEN: "${{ github.token }}"}
      run: |
        newest=$(git rev-parse HEAD^) applied='' failed=0
        trap 'test -s plan.md || echo "The plan has failed. The log of the job says why." >plan.md; cat plan.md >>"$GITHUB_STEP_SUMMARY"' EXIT
        note() { printf '\n%s\n\n' "$1" >>plan.md; }
        : >plan.md
        for commit in $(git rev-list --first-parent -n 30 HEAD^); do
          statuses=$(gh api "repos/$GITHUB_REPOSITORY/commits/$commit/status?per_page=100")
          if jq -e 'any(.statuses[]; .state == "success" and .description == "reconciliation succeeded" and (.context | startswith(env.APPLIED)))' <<<"$statuses" >/dev/null; then
            applied=$commit
            break
          fi
        done
        plan() { "$RUNNER_TEMP/kubectl-cinder" plan "$@" -f sites -f rollout -o markdown >>plan.md; }
        compare() {
          local old="$RUNNER_TEMP/$1" code=0
          git worktree add "$old" "$1"
          plan --from "$old/sites" --from "$old/rollout" || code=$?
          if [ "$code" = 1 ]; then # This pull request may be the first one, or the repair of the target branch.
            note "**The comparison has failed, so this plan cannot show losses.** The log of the job says why."
            code=0
            plan --from /dev/null || code=$?
          fi
          case $code in 0 | 3 | 4) ;; *) failed=$code ;; esac
        }
        if [ -z "$applied" ]; then
          note "**No recent commit is marked as applied.** This plan is right only if the hub has the newest commit of the target branch."
        elif [ "$applied" != "$newest" ]; then
          note "**From $applied, the last commit that is marked as applied:**"
          compare "$applied"
          note "**From the newest commit of the target branch, which the hub may have too:**"
        fi
        compare "$newest"
        exit "$failed"
    # The token of a pull request from a fork may not write.
    - name: Comment
      if: ${{ !cancelled() && github.event.pull_request.head.repo.full_name == github.repository }}
      env: {GH_TOKEN: "${{ github.token }}", NUMBER: "${{ github.event.number }}"}
      run: |
        [ "$(wc -c <plan.md)" -le 65000 ] || echo "The plan is too long for a comment. The summary of the job has it." >plan.md
        gh pr comment "$NUMBER" --body-file plan.md
