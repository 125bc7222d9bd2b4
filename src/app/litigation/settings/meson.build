app_sources += files(
  'bank_licence.c',
  'bank_particulars.c',
  'change_suit_settings.c',
  'contract_title.c',
  'electronic_service.c',
  'first_settings.c',
  'lacking_settings.c',
  'suit_settings_form.c',
  'settings_file_errors.c',
  'suit_settings.c',
)
