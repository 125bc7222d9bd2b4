cli_sources += files('check_robot_script.c', 'robot_script_files.c', 'learn_web_page_labels.c', 'record_robot_script.c',
  'robot_command_dispatch.c', 'robot_admin_commands.c', 'run_robot_script.c', 'print_robot_run_warnings.c')
cli_deps += robot
cli_sources += files('remember_court_website_draft.c')
