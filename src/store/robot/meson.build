store_sources += files('robot_access.c', 'robot_collected_loan_data.c', 'robot_task.c', 'robot_task_trace.c')
store_sources += files('robot_access.c', 'robot_task_metadata.c', 'robot_task.c', 'robot_task_trace.c')
store_sources += files('robot_access.c', 'robot_collected_loan_data.c', 'robot_task.c', 'robot_task_trace.c',
  'scanned_document.c')
