cli_sources += files('check_flow.c', 'flow_files.c', 'learn_words.c', 'record_flow.c',
  'robot.c', 'robot_order.c', 'run_flow.c', 'run_remarks.c')
cli_deps += robot
cli_sources += files('tried_draft.c')
