# /etc/patroni/config.yml, of which make-hosts.sh fills in the words between @ (docs/ops/postgres.md).
scope: guzheng
name: "@NAME@"

# Not `etcd3`: by that interface Patroni 3.0.2 renews the leader's key without comparing it, so a
# primary that was cut off can take it from its successor, whose commits are then lost.
etcd:
  hosts: "@DB1@:2379,@DB2@:2379,@DB3@:2379"
  protocol: https
  cacert: /etc/patroni/root.pem
  cert: /etc/patroni/host.pem
  key: /etc/patroni/host.key

# Anybody may ask how a host is; only the three hosts may change anything.
restapi:
  listen: "@ADDRESS@:8008"
  connect_address: "@ADDRESS@:8008"
  cafile: /etc/patroni/root.pem
  certfile: /etc/patroni/host.pem
  keyfile: /etc/patroni/host.key
  verify_client: optional
ctl:
  cacert: /etc/patroni/root.pem
  certfile: /etc/patroni/host.pem
  keyfile: /etc/patroni/host.key

# Read once, when the cluster is made. Afterwards `patronictl edit-config` changes what is in dcs.
bootstrap:
  initdb:
    - encoding: UTF8
    - locale: C
    - data-checksums
  dcs:
    # A commit returns only when a standby has it too, and only that standby is ever promoted.
    synchronous_mode: true
    # Without any standby commits wait, rather than rest on one disk.
    synchronous_mode_strict: true
    check_timeline: true
    # A dead primary is replaced after ttl seconds. Keep loop_wait + 2 * retry_timeout below it.
    ttl: 20
    loop_wait: 2
    retry_timeout: 8
    # So long a server that has crashed on a living host may take to recover in place.
    master_start_timeout: 20
    # Only with a journal_folder (docs/ops/postgres.md): a slot that nobody reads keeps the log.
    # slots: {guzheng_journal: {type: physical}}
    postgresql:
      use_pg_rewind: true
      use_slots: true
      parameters:
        max_connections: 300
        # A host that is gone for days must not fill the primary's disk.
        max_slot_wal_keep_size: 20GB
        wal_keep_size: 1GB

postgresql:
  listen: "@ADDRESS@:5432"
  connect_address: "@ADDRESS@:5432"
  # The version is filled in on the host, and stays that of its data when Debian is upgraded.
  bin_dir: /usr/lib/postgresql/@VERSION@/bin
  data_dir: /var/lib/postgresql/guzheng
  pgpass: /var/lib/postgresql/guzheng.pgpass
  use_unix_socket: true
  basebackup:
    checkpoint: fast
  authentication:
    superuser:
      username: postgres
    replication:
      username: replicator
      password: "@REPLICATOR_PASSWORD@"
      sslmode: verify-ca
      sslrootcert: /etc/patroni/root.pem
    rewind:
      username: rewinder
      password: "@REWINDER_PASSWORD@"
      sslmode: verify-ca
      sslrootcert: /etc/patroni/root.pem
  pg_hba:
    - local all postgres peer
    - hostssl replication all all scram-sha-256
    - hostssl postgres rewinder,replicator all scram-sha-256
    - host all postgres all reject
    - hostssl sameuser all all scram-sha-256
  parameters:
    unix_socket_directories: /var/run/postgresql
    ssl: "on"
    ssl_cert_file: /etc/patroni/host.pem
    ssl_key_file: /etc/patroni/host.key
    # Commits wait for a standby that has gone silent until it is given up.
    wal_sender_timeout: 10s
    wal_receiver_timeout: 10s
    # By default the log repeats refused rows and statements, with the personal data in them.
    log_error_verbosity: terse
    log_min_error_statement: panic
    log_parameter_max_length: 0
    log_parameter_max_length_on_error: 0

# A deposed primary that still runs has no standby, so it can acknowledge nothing.
watchdog:
  mode: "off"
