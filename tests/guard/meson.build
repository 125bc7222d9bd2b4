# The guard against freed memory. A program that links it gets AddressSanitizer's allocator, its
# checks of the C library's functions, and json_guard.c. No other source is compiled again.
guard_links = ['-fsanitize=address']
foreach name : ['array_get', 'array_size', 'deep_copy', 'integer_value', 'object_get',
    'object_size', 'string_length', 'string_value']
  guard_links += '-Wl,--wrap=json_' + name
endforeach
guard = declare_dependency(link_args: guard_links, link_with: static_library('json_guard',
  'json_guard.c', c_args: '-fsanitize=address', dependencies: jansson, build_by_default: false))

is_all_guarded = get_option('guard') or get_option('b_sanitize').contains('address')
if is_all_guarded
  jansson = declare_dependency(dependencies: [guard, jansson])
endif
