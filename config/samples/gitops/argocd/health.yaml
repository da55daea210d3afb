# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# The health check of Argo CD for the kinds of the operator. This file is a patch:
#
#   kubectl patch configmap argocd-cm -n argocd --patch-file health.yaml
data:
  resource.customizations.health.cinder.openstack.c5c3.io_Cinder: &health |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, change = conditions.Ready, conditions.UpToDate

    if status.observedGeneration ~= obj.metadata.generation or ready == nil then
      return {status = "Progressing", message = "The operator has not seen this spec yet"}
    end
    if status.reason == "Stopped" and obj.kind == "Cinder" then
      return {status = "Suspended", message = ready.message}
    end
    if ready.status == "False" and obj.kind == "CinderRollout" then
      return {status = "Degraded", message = ready.message}
    end
    -- A new backend is not Ready while its change waits. Its Cinder reports whether its service works.
    if (conditions.CredentialsReady or ready).status ~= "True" then
      return {status = "Progressing", message = ready.message}
    end
    if change ~= nil and change.status == "False" then
      -- A change can wait for days, and the Cinder works meanwhile.
      local health = {ChangeInProgress = "Progressing", InvalidWindow = "Degraded"}
      return {status = health[change.reason] or "Healthy", message = change.message}
    end
    return {status = "Healthy", message = ready.message}
  resource.customizations.health.cinder.openstack.c5c3.io_CinderBackend: *health
  resource.customizations.health.cinder.openstack.c5c3.io_CinderBackupBackend: *health
  resource.customizations.health.cinder.openstack.c5c3.io_CinderRollout: *health
