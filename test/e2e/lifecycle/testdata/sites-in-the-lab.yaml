# The tests append this to sites/kustomization.yaml of config/samples/gitops. The lab has no Gateway, its API servers
# publish no addresses for a network policy, and a test cannot wait for Saturday.
patches:
- target: {kind: Cinder}
  patch: |
    - {op: remove, path: /spec/gateway}
    - {op: remove, path: /spec/networkPolicy}
    - {op: remove, path: /spec/maintenance}
