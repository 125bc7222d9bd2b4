# The same programs on PostgreSQL (tests/server_fixture.h), a cluster for each list. Left out is what
# tests SQLite's own files, hooks and early steps.
on_postgres = {
  'store/db': ['db_pool', 'schema_step'],
  'store': ['evidence/batch', 'evidence/erasure', 'evidence/event', 'evidence/given_consent',
    'evidence/idempotency', 'evidence/lag', 'evidence/matter', 'evidence/outbox', 'evidence/record',
    'litigation/filing', 'litigation/found_filing', 'litigation/loan_look', 'litigation/overview',
    'litigation/suit', 'people/account', 'people/person_loan', 'robot/robot_heads',
    'robot/robot_task', 'robot/robot_trace'],
  'app': ['correction', 'thousand_rows', 'evidence/intake_queue', 'record/event_recognition',
    'record/record_pipeline'],
}
foreach name : ['db_bulk', 'db_server', 'pg_dialect']
  unit_programs += {'store/db' / name: executable('test_store_db_' + name, 'db/test_' + name + '.c',
    include_directories: [inc, include_directories('..')], dependencies: [store, cmocka],
    c_args: ['-Wno-cast-qual', '-Wno-missing-prototypes', '-Wno-format-truncation'])}
  on_postgres += {'store/db': on_postgres['store/db'] + name}
endforeach
foreach room, names : on_postgres
  programs = []
  foreach name : names
    programs += unit_programs[room / name]
  endforeach
  test('postgres' / room, find_program('../../tools/demo/postgres.py'),
    args: ['run', '--set', 'fsync=off', '--', 'sh', '-c',
      'for program; do "$program" "$0" || failed=1; done; exit ${failed:-0}', vectors, programs],
    depends: guzheng, env: {'GUZHENG': guzheng.full_path()}, timeout: 300, suite: 'postgres')
endforeach
