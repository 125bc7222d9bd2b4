# Each fuzz target, fuzz_NAME.c, runs over its seeds and mutations of them without libFuzzer
# (replay.c). `make fuzz` starts from the same seeds.
fuzz_targets = ['abci', 'backup', 'batch', 'certificate', 'certificate_zip', 'checkpoint', 'claim',
  'cosign', 'deadline', 'disclosure', 'docket_bank', 'docket_court', 'entry', 'envelope',
  'file_name', 'filing', 'filing_receipt', 'flow', 'genesis', 'governance_wire', 'http_message',
  'http_signature', 'image_header', 'image_integrity', 'journal', 'json', 'json_item',
  'operative_part', 'judgment_text', 'keeper_file', 'key', 'ledger', 'loan', 'mapping',
  'multipart', 'note', 'order', 'package', 'paper_form', 'pdf', 'pdf_changes', 'pdf_signature',
  'policy', 'printed_lines', 'printed_text', 'proof', 'receipt', 'reference', 'remainder', 'rows',
  'case_answer', 'case_sheet', 'complaint_prose', 'device_key', 'orders', 'reference_data',
  's3_xml', 'sealed', 'snapshot', 'stream', 'submission', 'suit', 'tile', 'tripwire', 'workbook',
  'decision_reading', 'yaml']
# No decoder needs the web pages, so the fuzzers build without them.
fuzz_libraries = declare_dependency(dependencies: api_deps,
  link_with: static_library('api_without_pages', build_by_default: false,
    objects: api_lib.extract_objects(api_sources)))
# The target `received` replaces the vault with memory, so it needs a program of its own.
received_sources = files('fuzz_received.c', '../../src/api/evidence/received_body.c',
  '../../src/api/multipart.c', '../../src/api/media_type.c')

seeds = custom_target('fuzz_seeds', output: 'seeds.txt', capture: true, build_by_default: true,
  command: [python, files('seeds.py'), meson.current_build_dir() / 'seeds'],
  env: {'PYTHONPATH': meson.project_source_root() / 'tests'})
objects = []
units = []
foreach name : fuzz_targets
  units += 'UNIT(@0@)'.format(name)
  objects += static_library('fuzz_' + name, 'fuzz_' + name + '.c', 'replay.c',
    include_directories: test_inc, dependencies: fuzz_libraries, build_by_default: false,
    c_args: ['-Dmain=main_' + name, '-DLLVMFuzzerTestOneInput=fuzz_target_' + name,
      '-Wno-missing-prototypes']).extract_all_objects(recursive: false)
endforeach
replay = executable('replay', '../run_unit.c', objects: objects, dependencies: fuzz_libraries,
  c_args: '-DUNITS=' + ' '.join(units), build_by_default: false)
replay_received = executable('replay_received', received_sources, 'replay.c',
  include_directories: inc, dependencies: ledger)

foreach name : fuzz_targets + ['received']
  test('fuzz' / name, name == 'received' ? replay_received : replay,
    args: (name == 'received' ? [] : [name]) + [meson.current_build_dir() / 'seeds' / name],
    depends: seeds, workdir: meson.project_source_root(), timeout: 300, suite: 'replay')
endforeach

# tools/run-fuzz.sh configures its build folder with this flag and runs every program fuzz-NAME.
if get_option('c_args').contains('-fsanitize=fuzzer-no-link')
  foreach name : fuzz_targets + ['received']
    executable('fuzz-' + name, name == 'received' ? received_sources : 'fuzz_' + name + '.c',
      include_directories: test_inc, dependencies: name == 'received' ? ledger : fuzz_libraries,
      link_args: ['-fsanitize=fuzzer', '-Wl,--gc-sections'])
  endforeach
endif
