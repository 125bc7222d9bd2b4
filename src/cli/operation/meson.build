cli_sources += files(
  'custody.c',
  'alarm.c',
  'alarm_rules.c',
  'running_copies.c',
  'version.c',
)
# What init-bank and init-court write, inside of the program.
cli_sources += custom_target('init_templates', output: 'init_templates.c',
  input: files(
    '../../../data/court/case-system-2020.json',
    '../../../data/operation/templates/bank-created.txt',
    '../../../data/operation/templates/bank-joined.txt',
    '../../../data/operation/templates/bank-nginx.conf',
    '../../../data/operation/templates/bank.yaml',
    '../../../data/operation/templates/court-created.txt',
    '../../../data/operation/templates/court-joined.txt',
    '../../../data/operation/templates/court-nginx.conf',
    '../../../data/operation/templates/court.yaml',
    '../../../data/operation/templates/gateway-proxy.conf',
    '../../../data/operation/templates/gateway-tls.conf',
    '../../../data/operation/templates/suits.json',
    '../../../data/operation/templates/witness.yaml',
  ),
  command: [find_program('../../../tools/embed.py'), 'cli/operation/init_template.h',
    'init_templates', '@OUTPUT@', '@INPUT@'])
cli_sources += files(
  'init_address.c',
  'init_court.c',
  'init_members.c',
  'init_options.c',
  'init_platform.c',
  'init_run.c',
  'init_template.c',
  'init_witnessed.c',
  'init_witnessed_bank.c',
)
