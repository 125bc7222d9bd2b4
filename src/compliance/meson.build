compliance_lib = static_library('compliance',
  files(
    'alarm_code.c',
    'alarm_step.c',
    'alarm_turn.c',
    'consent.c',
    'district.c',
    'masking.c',
    'metric_rule.c',
    'permission.c',
    'role.c',
    'tripwire.c',
    'tripwire_name.c',
    'tripwire_words.c',
  ),
  include_directories: inc, dependencies: core)
compliance = declare_dependency(link_with: compliance_lib, dependencies: core)
