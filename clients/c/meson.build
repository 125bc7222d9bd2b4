project('guzheng-client', 'c', version: '0.1.0', meson_version: '>=1.4',
  default_options: ['buildtype=debugoptimized', 'c_std=c23', 'warning_level=2'])

compiler = meson.get_compiler('c')
if not compiler.version().version_compare(compiler.get_id() == 'gcc' ? '>=16' : '>=22')
  error('The client needs GCC 16 or clang 22, or newer.')
endif

# The parts of GCC's -fhardened, which clang lacks. _FORTIFY_SOURCE needs optimisation.
add_project_arguments(get_option('optimization') == '0' ? [] : '-D_FORTIFY_SOURCE=3',
  '-fstack-protector-strong', '-fstack-clash-protection', '-ftrivial-auto-var-init=zero',
  compiler.get_supported_arguments('-fcf-protection=full', '-mbranch-protection=standard'),
  language: 'c')
add_project_link_arguments('-Wl,-z,relro,-z,now', language: 'c')

jansson = dependency('jansson', version: '>=2.11')
client = library('guzheng-client', 'guzheng_client.c', 'key.c', 'signature.c',
  c_args: '-D_GNU_SOURCE', soversion: 0, gnu_symbol_visibility: 'hidden', install: true,
  dependencies: [jansson, dependency('libcurl', version: '>=7.66'),
    dependency('libcrypto', version: '>=3.0')])
install_headers('guzheng_client.h')
import('pkgconfig').generate(client, requires: jansson,
  description: 'A client of the evidence API and filing API of Guzheng')
