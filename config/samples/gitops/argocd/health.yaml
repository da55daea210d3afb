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

    local os = require("os")
    local function olderThan(minutes, condition)
      -- Both calls take the time in UTC for a local time, so the time zone of Argo CD does not matter.
      return condition.lastTransitionTime < os.date("%Y-%m-%dT%H:%M:%SZ", os.time(os.date("!*t")) - minutes * 60)
    end

    -- The kind of each reason, and the minutes for which it may last. -1 means no limit.
    local kinds, limits = {}, {}
    local function add(kind, minutes, reasons)
      for _, reason in ipairs(reasons) do
        kinds[reason], limits[reason] = kind, minutes
      end
    end
    -- BEGIN generated from internal/reasons
    add("Outage", 15, {"WaitingForDeployment", "WaitingForScheduler", "WaitingForVolumeServices", "WaitingForBackupService"})
    add("Outage", 15, {"APIUnhealthy", "EndpointNotReady", "ConnectionFailed", "HealthCheckTimeout", "HealthCheckFailed"})
    add("Outage", 15, {"NoBackends", "MultipleBackupBackends", "ClusterNotReady", "WaitingForCertificate", "HTTPRouteNotAccepted"})
    add("Outage", 15, {"BackendTLSNotAccepted", "GatewayAPINotInstalled"})
    add("Outage", 15, {"Pending", "NotAllReady", "Paused", "ReconcileError", "TargetClusterUnavailable"})
    add("Outage", 0, {"SchemaCheckFailed", "SchemaEmpty", "SchemaOlder", "SchemaNewer"})
    add("Outage", 3, {"DatabaseReadOnly", "LockServerUnavailable", "ServiceDown", "SchedulerNotAnswering", "BackendUnknownToScheduler"})
    add("Outage", 1, {"RequestsFailing"})
    add("NeedsPerson", 0, {"ImageCheckFailed", "DataCheckFailed", "DBSyncFailed", "ClusterSecretStoreUnsupported"})
    add("NeedsPerson", 15, {"SecretStoreNotReady", "WaitingForDBCredentials", "WaitingForServiceUserCredentials", "WaitingForMessagingCredentials", "ConfigError"})
    add("NeedsPerson", 15, {"WaitingForConfig", "WaitingForBackends", "WaitingForBackupBackend", "WaitingForDatabase", "DatabaseInUse"})
    add("NeedsPerson", 15, {"VPANotInstalled", "VPAError", "CapabilityProbeFailed"})
    add("NeedsPerson", 0, {"DBBackupFailed", "ExpandFailed", "MigrateFailed", "ContractFailed", "UpgradePathInvalid"})
    add("NeedsPerson", 0, {"UpgradeTargetChanged", "DowngradeNotSupported", "VersionParseError", "ImageReleaseMismatch"})
    add("NeedsPerson", 15, {"StaleServices"})
    add("NeedsPerson", 0, {"DBPurgeJobFailed"})
    add("NeedsPerson", 0, {"ServiceRemoveJobFailed"})
    add("NeedsPerson", 0, {"InvalidWindow"})
    add("NeedsPerson", 0, {"AccessUndecided"})
    add("NeedsPerson", 15, {"DBBackupOverdue", "CronJobUnusable"})
    add("NeedsPerson", 20, {"SetupRefused", "SetupJobFailed", "BusUnavailable", "NoConsumer", "UsageAuditFailed"})
    add("NeedsPerson", 20, {"ClassMismatch", "VolumeTestFailed"})
    add("NeedsPerson", 15, {"ReportUnavailable"})
    add("NeedsPerson", 5, {"WorkStuck"})
    add("NeedsPerson", 30, {"VolumesStranded"})
    add("NeedsPerson", 15, {"BackendFull"})
    add("NeedsPerson", 0, {"ServiceDisabled", "TakeoverMismatch", "TakeoverCheckFailed", "OwnedKeysOverridden", "UnknownOptions"})
    add("NeedsPerson", 0, {"UnusableOptions", "PolicyNotInstalled"})
    add("InProgress", 60, {"ImageCheckInProgress", "DataCheckInProgress", "DBSyncInProgress", "DBRestoreInProgress"})
    add("InProgress", 15, {"Moving"})
    add("InProgress", 60, {"DBBackupInProgress", "ExpandInProgress", "MigrateInProgress", "UpgradeRollingUpdate", "ContractInProgress"})
    add("InProgress", 20, {"SetupInProgress", "WaitingForAddress", "WaitingForVolumeTest"})
    add("InProgress", 60, {"TakeoverCheckInProgress"})
    add("InProgress", 60, {"Deleting"})
    add("InProgress", 240, {"Stopping", "Stopped"})
    add("InProgress", -1, {"SchemaCheckInProgress"})
    -- END generated

    -- A pod that crashes has the same reason as one that starts. Only the time tells them apart.
    local function overdue(condition, reason)
      local minutes = limits[reason] or limits.Pending
      if minutes == 0 then return true end
      -- The services wait for work that has its own deadline.
      if limits[status.reason] == -1 then return false end
      for _, item in ipairs(status.causes or {}) do
        if item.cause == "WorkFinishing" and minutes < 60 then minutes = 60 end
      end
      -- The services start after a migration or a stop, so that time does not count for them.
      local database = conditions.DatabaseReady or {}
      if database.lastTransitionTime and not olderThan(minutes, database) then return false end
      return olderThan(minutes, condition)
    end

    -- A pause keeps the observed generation.
    if status.paused and obj.spec.suspend then
      return {status = "Suspended", message = "spec.suspend pauses this Cinder"}
    end
    if status.observedGeneration ~= obj.metadata.generation or ready == nil then
      return {status = "Progressing", message = "The operator has not seen this spec yet"}
    end
    if status.reason == "Stopped" and obj.kind == "Cinder" then
      return {status = "Suspended", message = ready.message}
    end
    if ready.status == "False" and obj.kind == "CinderRollout" then
      return {status = "Degraded", message = ready.message}
    end
    -- Ready names only the first unmet condition, which can hide an outage.
    for _, condition in ipairs(status.conditions) do
      local outage = condition.status == "False" and kinds[condition.reason] == "Outage"
      local counts = status.installedRelease ~= nil and condition ~= ready and condition ~= change
      if outage and counts and overdue(condition, condition.reason) then
        return {status = "Degraded", message = condition.message}
      end
    end
    -- A new backend is not Ready while its change waits. Its Cinder reports whether its service works.
    local needed = conditions.CredentialsReady or ready
    if needed.status ~= "True" then
      if overdue(needed, status.reason) then
        return {status = "Degraded", message = ready.message}
      end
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
