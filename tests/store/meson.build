# The same unit tests on PostgreSQL (server_fixture.h), with one cluster for each list. The tests of
# SQLite's own files, hooks and early migrations are left out.
on_postgres = {
  'store/db': ['db_bulk', 'db_pool', 'db_server', 'pg_dialect', 'schema_step'],
  'store': ['evidence/batch', 'evidence/contract_number_index', 'evidence/erasure',
    'evidence/event', 'evidence/given_consent',
    'evidence/idempotency', 'evidence/lag', 'evidence/matter', 'evidence/outbox', 'evidence/record',
    'litigation/filing', 'litigation/found_filing', 'litigation/loan_and_suit_list_cache',
    'litigation/pre_suit_screening_queue', 'litigation/suit_table', 'people/person_loan',
    'people/user_account', 'robot/robot_task', 'robot/robot_task_metadata',
    'robot/robot_task_trace'],
  'app': ['correction', 'evidence/check_many', 'evidence/intake_queue', 'record/event_recognition',
    'record/record_pipeline', 'thousand_rows'],
}
foreach folder, names : on_postgres
  units = []
  foreach name : names
    units += (folder / name).underscorify()
  endforeach
  test('postgres' / folder, find_program('../../tools/demo/postgres.py'),
    args: ['run', '--set', 'fsync=off', '--', 'sh', '-c',
      'vectors=$1; shift; for unit; do "$0" "$unit" "$vectors" || failed=1; done; exit ${failed:-0}',
      unit_programs[folder.split('/')[0]], vectors, units],
    depends: guzheng, env: {'GUZHENG': guzheng.full_path()}, timeout: 600,
    suite: ['rest', 'postgres'])
endforeach
