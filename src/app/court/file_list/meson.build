app_sources += files(
  'case_file_documents.c',
  'streaming_zip.c',
  'case_file_list.c',
  'case_file_list_update.c',
  'safe_file_name.c',
)
