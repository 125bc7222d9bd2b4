vault_deps = [store, dependency('libgcrypt'), meson.get_compiler('c').find_library('dl'),
  dependency('p11-kit-1').partial_dependency(compile_args: true, includes: true)]
vault_lib = static_library('vault',
  files(
    'blob.c',
    'blob_storage_migration.c',
    'blob_object.c',
    'blob_stream.c',
    'cipher.c',
    'encrypted_envelope.c',
    'hmac.c',
    'keeper_file.c',
    'master.c',
    'master_device.c',
    'object_store.c',
    's3_client.c',
    's3_xml_parser.c',
    'token.c',
    'vault.c',
  ),
  include_directories: inc, dependencies: vault_deps + [dependency('libxml-2.0')])
vault = declare_dependency(link_with: vault_lib, dependencies: vault_deps)
