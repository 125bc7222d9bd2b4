# Precompiled headers shorten gcc's ordinary build and that of the sanitizers.
is_shortened = cc.get_id() == 'gcc' and get_option('optimization') in ['2', 'g']
sanitize_args = get_option('b_sanitize') == 'none' ? [] : [
  '-fsanitize=' + get_option('b_sanitize'), '-fno-omit-frame-pointer']

# Meson's own c_pch passes -fpch-preprocess, with which ccache by default stores nothing.
precompiled = {}
foreach name : ['store', 'app']
  if not is_shortened
    precompiled += {name: []}
    continue
  endif
  output = 'precompiled_' + name + '.h'
  digest = 'precompiled_' + name + '_digest.h'
  header = custom_target(input: name + '.h', output: [output, digest, output + '.gch'],
    depfile: output + '.d',
    command: [find_program('precompile.sh'), '@INPUT@', '@OUTPUT0@', '@OUTPUT1@', cc.cmd_array(),
      '-I@SOURCE_ROOT@/include', '-I@SOURCE_ROOT@/src', '-D_FILE_OFFSET_BITS=64',
      '-std=' + get_option('c_std'), '-O' + get_option('optimization'), sanitize_args,
      get_option('debug') ? '-g' : [], project_args, get_option('c_args'), '-fPIC', '-pthread'])
  # If the flags above do not match a source's, gcc warns and reads the headers' text.
  precompiled += {name: declare_dependency(sources: header[0],
    compile_args: ['-Itools/compile', '-include', output, '-include', digest,
      '-Wno-error=invalid-pch'])}
endforeach
