api_sources += files('scraped_loan_data_page.c', 'robot_task_json.c', 'robot_control_commands.c')
api_sources += files('motion_filing_robot_task.c', 'robot_task_json.c', 'robot_control_commands.c', 'robot_scripts_json.c', 'robot_work_overview.c', 'robot_monitoring_page.c',
  'robot_task_details.c')
api_sources += files('motion_filing_robot_task.c', 'robot_task_json.c', 'robot_control_commands.c', 'court_website_suit_filing.c')
