# The program as the archive has it (docs/dev/decisions.md): the same objects, but it names a
# loader and libraries of its own. DT_RPATH, unlike DT_RUNPATH, also holds for what those libraries
# need.
archive_libraries = '/opt/guzheng/lib'
loaders = {'x86_64': 'ld-linux-x86-64.so.2', 'aarch64': 'ld-linux-aarch64.so.1'}
archive_program = []
if host_machine.cpu_family() in loaders
  archive_program = executable('guzheng', files('../../src/cli/operation/bundled_library_setup.c'),
    build_by_default: false,
    objects: guzheng.extract_all_objects(recursive: true), dependencies: cli_deps,
    c_args: '-DARCHIVE_LIBRARIES="@0@"'.format(archive_libraries),
    link_args: ['-s', '-Wl,--disable-new-dtags,-rpath,' + archive_libraries,
      '-Wl,--dynamic-linker=' + archive_libraries / loaders[host_machine.cpu_family()],
      # Parts of glibc that a module of the system (PKCS#11) may ask for. Ours are loaded before,
      # since the system's own do not fit our libc.
      '-Wl,--push-state,--no-as-needed', '-l:libdl.so.2', '-l:libpthread.so.0', '-l:librt.so.1',
      '-l:libutil.so.1', '-l:libanl.so.1', '-l:libnsl.so.1', '-Wl,--pop-state'])
endif
