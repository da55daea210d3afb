# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Comments on each pull request with its plan. It needs no access to a cluster.
# Copy this file to .github/workflows in your repository. Set the repository variable PLUGIN_URL to the address of
# kubectl-cinder-VERSION-linux-amd64.tar.gz, in the version of your operator.
name: plan
on: pull_request
permissions:
  contents: read
  pull-requests: write
jobs:
  plan:
    runs-on: ubuntu-latest
    steps:
    - uses: actions/checkout@v7
      with: {fetch-depth: 2, persist-credentials: false}
    - name: Install the plugin
      env: {PLUGIN_URL: "${{ vars.PLUGIN_URL }}"}
      run: curl -fsSL "$PLUGIN_URL" | tar -xz -C "$RUNNER_TEMP" kubectl-cinder
    # HEAD is the merge of the pull request, so its first parent is the target branch.
    # A change or a loss passes. An error or a refusal fails.
    - name: Plan
      run: |
        old="$RUNNER_TEMP/old" code=0
        git worktree add "$old" HEAD^
        plan() { "$RUNNER_TEMP/kubectl-cinder" plan "$@" -f sites -f rollout -o markdown >>plan.md; }
        plan --from "$old/sites" --from "$old/rollout" || code=$?
        if [ "$code" = 1 ]; then # This pull request may be the first one, or the repair of the target branch.
          echo "**The comparison has failed, so this plan cannot show losses.** The log of the job says why." >plan.md
          code=0
          plan --from /dev/null || code=$?
        fi
        case $code in 0 | 3 | 4) ;; *) exit "$code" ;; esac
    - name: Comment
      if: ${{ !cancelled() }}
      env: {GH_TOKEN: "${{ github.token }}", NUMBER: "${{ github.event.number }}"}
      run: |
        test -s plan.md || echo "The plan has failed. The log of the job says why." >plan.md
        gh pr comment "$NUMBER" --body-file plan.md
