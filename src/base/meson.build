base_lib = static_library('base',
  files('arena.c', 'base32.c', 'buf.c', 'bytes.c', 'case_number.c', 'check_digit.c',
    'content_type.c', 'date.c', 'err.c', 'folded_number.c', 'identity_document.c', 'money.c',
    'name_character_variants.c', 'old_character.c', 'text.c',
    'time.c', 'twin_character.c', 'words.c'),
  include_directories: inc)
base = declare_dependency(link_with: base_lib, include_directories: inc)
