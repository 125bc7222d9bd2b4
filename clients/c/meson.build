project('guzheng-client', 'c', version: '0.1.0',
  default_options: ['buildtype=debugoptimized', 'c_std=gnu11', 'warning_level=2'])

jansson = dependency('jansson', version: '>=2.11')
client = library('guzheng-client', 'guzheng_client.c', 'key.c', 'signature.c',
  c_args: '-D_GNU_SOURCE', soversion: 0, gnu_symbol_visibility: 'hidden', install: true,
  dependencies: [jansson, dependency('libcurl', version: '>=7.66'),
    dependency('libcrypto', version: '>=3.0')])
install_headers('guzheng_client.h')
import('pkgconfig').generate(client, requires: jansson,
  description: 'A client of the evidence API and filing API of Guzheng')
