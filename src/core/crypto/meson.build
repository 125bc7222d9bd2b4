sm2_base = custom_target('sm2_base', output: 'sm2_base.c',
  command: [find_program('../../../tools/sm2-base.py'), '@OUTPUT@'])
# Numbers of four words. -O3 draws their products into the points' formulas, which makes signatures half
# as dear. Copied word by word: a vector that is loaded where words were just stored waits for them.
numbers = static_library('numbers', sm2_base,
  files('ed25519.c', 'sm2.c', 'sm2_many.c', 'sm2_multiple.c', 'sm2_sign.c', 'sm2_table.c', 'u256.c'),
  c_args: cc.get_supported_arguments('-O3', '-mgeneral-regs-only'),
  include_directories: inc, dependencies: base)
# Loops over the nine vectors of a number: -O3 takes them apart.
lanes = static_library('lanes', 'sm2_choose.c', 'sm2_eight.c', 'sm2_lanes.c', c_args: '-O3',
  include_directories: inc, dependencies: base)
core_sources += files(
  'hash.c',
  'hash_many.c',
  'sha256_arm.c',
  'sha256_x86.c',
  'sha512.c',
  'sm3_x86.c',
)
