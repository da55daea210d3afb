# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# The backups of the database of production.yaml. Replace the image, which needs the server and the client, and apply
# this file on the target cluster. The key host of the Secret cinder-database names the server. Without that key, replace the
# address below. docs/recover/restore-the-database.md explains it.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: cinder-db-backup
  namespace: openstack
spec:
  # Choose a storage class that depends neither on this Cinder nor on the disks of the database.
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 20Gi}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: cinder-db-backup
  namespace: openstack
data:
  settings: |
    set -euo pipefail
    cd /backups
    database=cinder
    login=(--host="${DB_HOST:-mariadb.example.org}" --user="$DB_USER" --ssl-ca=/ca/ca.crt --ssl-verify-server-cert)
    # The dump of an emptied or partly restored database must not count as a backup. A restore creates this table last.
    last_table=$(mariadb "${login[@]}" --skip-column-names --execute="SELECT table_name FROM information_schema.tables WHERE table_schema = '$database' AND table_name = 'workers'")
    dump() {
      mariadb-dump "${login[@]}" --single-transaction --no-tablespaces --add-drop-database --databases "$database" | gzip >"$1.part"
      sync "$1.part"
    }
  backup: |
    source /scripts/settings
    [[ $last_table ]] || { echo "the database $database is empty or incomplete" >&2 && exit 1; }
    find . -maxdepth 1 -type f -mtime +2 -name '*.part' -delete
    dump "$JOB"
    bash /scripts/prove "$JOB.part" "$database"
    mv "$JOB.part" "$JOB.sql.gz"
    find . -maxdepth 1 -type f -mtime +30 -name '*.sql.gz' -delete
    ls -lt -- *.sql.gz
  # Restores a dump into a scratch server, which has no network and ends with this script.
  prove: |
    set -euo pipefail
    file=$1 database=$2
    fail() { echo "$file is no backup: $1" >&2 && exit 1; }
    unset MYSQL_PWD
    # A dump that ends between two statements would be restored without an error.
    [[ $(gzip --decompress --stdout "$file" | tail -n 1) == "-- Dump completed"* ]] || fail "it is cut short"
    mkdir /scratch/data
    mariadbd --no-defaults --datadir=/scratch/data --tmpdir=/scratch --socket=/scratch/socket --skip-networking --skip-ssl --skip-grant-tables \
      --max-allowed-packet=1G --innodb-use-native-aio=0 --innodb-doublewrite=0 --innodb-flush-log-at-trx-commit=0 >/scratch/log 2>&1 &
    server=$!
    trap 'kill -KILL $server' EXIT
    scratch() { mariadb --no-defaults --socket=/scratch/socket --skip-ssl --max-allowed-packet=1G --skip-column-names "$@"; }
    until scratch --execute="DO 1" 2>/dev/null; do
      kill -0 $server || { cat /scratch/log >&2 && fail "the scratch server does not start"; }
      sleep 0.5
    done
    # An error would print its statement, which can contain credentials of the storage.
    gzip --decompress --stdout "$file" | scratch --loose-skip-print-query-on-error || fail "the scratch server cannot restore it"
    for table in alembic_version services volume_types volumes volume_attachment snapshots backups workers; do
      rows=$(scratch "$database" --execute="SELECT COUNT(*) FROM $table") || fail "it lacks the table $table"
      [[ $rows != 0 || $table != alembic_version ]] || fail "it has no version of the schema"
      echo "$table: $rows rows"
    done
    echo "restored $file in $SECONDS s, into $(du -sm /scratch | cut -f 1) MiB"
  # The Job restore-NAME restores the backup of the Job NAME, and restore-latest the newest one.
  restore: |
    source /scripts/settings
    ls -lt -- *.sql.gz
    case $JOB in
      restore-latest) file=$(ls -t -- *.sql.gz | grep -v ^replaced- | sed -n 1p) ;;
      restore-*) file=${JOB#restore-}.sql.gz ;;
      *) echo "name this Job restore-latest or restore-NAME" >&2 && exit 1 ;;
    esac
    gzip --test "$file"
    if [[ $last_table ]]; then
      echo "dumping the current database; if it is too damaged for that, drop it, and run this Job again"
      replaced=replaced-$(date -u +%Y%m%d-%H%M%S)
      dump "$replaced"
      mv "$replaced.part" "$replaced.sql.gz"
    fi
    gzip --decompress --stdout "$file" | mariadb "${login[@]}" --loose-skip-print-query-on-error
    echo "restored $file"
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: cinder-db-backup
  namespace: openstack
  labels:
    cinder.openstack.c5c3.io/db-backup-for: cinder # lets that Cinder run this CronJob
spec:
  schedule: "30 1 * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      activeDeadlineSeconds: 3600
      template:
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          securityContext: {runAsNonRoot: true, runAsUser: 999, runAsGroup: 999, fsGroup: 999, seccompProfile: {type: RuntimeDefault}}
          containers:
          - name: mariadb
            image: registry.example.org/mariadb:11.8
            command: [bash, /scripts/backup]
            env:
            - {name: JOB, valueFrom: {fieldRef: {fieldPath: "metadata.labels['batch.kubernetes.io/job-name']"}}}
            - {name: DB_HOST, valueFrom: {secretKeyRef: {name: cinder-database, key: host, optional: true}}}
            - {name: DB_USER, valueFrom: {secretKeyRef: {name: cinder-database, key: username}}}
            - {name: MYSQL_PWD, valueFrom: {secretKeyRef: {name: cinder-database, key: password}}}
            resources: {requests: {cpu: 100m, memory: 384Mi, ephemeral-storage: 2Gi}, limits: {memory: 768Mi}}
            securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
            volumeMounts:
            - {name: scripts, mountPath: /scripts}
            - {name: backups, mountPath: /backups}
            - {name: ca, mountPath: /ca}
            - {name: scratch, mountPath: /scratch}
          volumes:
          - {name: scratch, emptyDir: {sizeLimit: 10Gi}} # must hold the whole database
          - {name: scripts, configMap: {name: cinder-db-backup}}
          - {name: backups, persistentVolumeClaim: {claimName: cinder-db-backup}}
          - {name: ca, secret: {secretName: company-ca}}
---
# This CronJob never runs by itself. It is the template for "kubectl create job".
apiVersion: batch/v1
kind: CronJob
metadata:
  name: cinder-db-restore
  namespace: openstack
spec:
  suspend: true
  schedule: "@yearly"
  concurrencyPolicy: Forbid
  jobTemplate:
    metadata:
      labels:
        cinder.openstack.c5c3.io/db-restore-for: cinder # keeps that Cinder stopped while the Job runs
    spec:
      backoffLimit: 0
      ttlSecondsAfterFinished: 3600
      template:
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          securityContext: {runAsNonRoot: true, runAsUser: 999, runAsGroup: 999, fsGroup: 999, seccompProfile: {type: RuntimeDefault}}
          containers:
          - name: mariadb
            image: registry.example.org/mariadb:11.8
            command: [bash, /scripts/restore]
            env:
            - {name: JOB, valueFrom: {fieldRef: {fieldPath: "metadata.labels['batch.kubernetes.io/job-name']"}}}
            - {name: DB_HOST, valueFrom: {secretKeyRef: {name: cinder-database, key: host, optional: true}}}
            - {name: DB_USER, valueFrom: {secretKeyRef: {name: cinder-database, key: username}}}
            - {name: MYSQL_PWD, valueFrom: {secretKeyRef: {name: cinder-database, key: password}}}
            resources: {requests: {cpu: 100m, memory: 128Mi}, limits: {memory: 512Mi}}
            securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
            volumeMounts:
            - {name: scripts, mountPath: /scripts}
            - {name: backups, mountPath: /backups}
            - {name: ca, mountPath: /ca}
          volumes:
          - {name: scripts, configMap: {name: cinder-db-backup}}
          - {name: backups, persistentVolumeClaim: {claimName: cinder-db-backup}}
          - {name: ca, secret: {secretName: company-ca}}
