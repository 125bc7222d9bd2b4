vault_deps = [store, dependency('libgcrypt'), meson.get_compiler('c').find_library('dl'),
  dependency('p11-kit-1').partial_dependency(compile_args: true, includes: true)]
vault_lib = static_library('vault',
  files(
    'blob.c',
    'blob_stream.c',
    'cipher.c',
    'envelope.c',
    'hmac.c',
    'keeper_file.c',
    'master.c',
    'token.c',
    'vault.c',
  ),
  include_directories: inc, dependencies: vault_deps)
vault = declare_dependency(link_with: vault_lib, dependencies: vault_deps)
