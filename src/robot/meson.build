# The scripts that run in the pages that a robot opens, in the order of their needs.
scripts = []
foreach name : ['text', 'place', 'stale', 'click', 'hint', 'typed', 'form', 'lists', 'draft',
                'sign_in', 'unit', 'read', 'column', 'table', 'cover', 'carry', 'run']
  scripts += files('../../web/robot/' + name + '.js')
endforeach
page_scripts = custom_target('page_scripts', output: 'page_scripts.c', input: scripts,
  command: [find_program('../../tools/embed.py'), 'robot/page_scripts.h', 'page_scripts',
    '@OUTPUT@', '@INPUT@'])
witness_script = custom_target('witness_script', output: 'witness_script.c',
  input: files('../../web/robot/witness.js'),
  command: [find_program('../../tools/embed.py'), 'robot/page_scripts.h', 'witness_script',
    '@OUTPUT@', '@INPUT@'])
recorder_scripts = custom_target('recorder_scripts', output: 'recorder_scripts.c',
  input: files('../../web/robot/names.js', '../../web/robot/view.js', '../../web/robot/record.js'),
  command: [find_program('../../tools/embed.py'), 'robot/page_scripts.h', 'recorder_scripts',
    '@OUTPUT@', '@INPUT@'])
built_in_flows = custom_target('built_in_flows', output: 'built_in_flows.c',
  input: files(
    '../../flows/court-filing.yaml',
    '../../flows/court-status.yaml',
    '../../flows/court-supplement.yaml',
    '../../flows/customer.yaml',
    '../../flows/image-archive.yaml',
    '../../flows/loan-ledger.yaml',
    '../../flows/suit-terms.yaml',
    '../../flows/words.yaml',
  ),
  command: [find_program('../../tools/embed.py'), 'robot/built_in_flows.h', 'built_in_flows',
    '@OUTPUT@', '@INPUT@'])
robot_deps = [host, core, intake, jansson, dependency('libzip'), dependency('lept').as_system('system')]
robot_lib = static_library('robot',
  files(
    'account_file.c',
    'browser.c',
    'browser_files.c',
    'download.c',
    'driver_process.c',
    'flow.c',
    'flow_acts.c',
    'flow_advice.c',
    'flow_check.c',
    'flow_model.c',
    'flow_draft.c',
    'flow_once.c',
    'flow_player.c',
    'flow_reading.c',
    'flow_run.c',
    'flow_shelf.c',
    'flow_sought.c',
    'flow_typing.c',
    'flow_upload.c',
    'flow_value.c',
    'flow_verb.c',
    'flow_writer.c',
    'loopback.c',
    'page_world.c',
    'recorder.c',
    'recorder_browser.c',
    'recorder_flow.c',
    'recorder_forms.c',
    'screenshot.c',
    'single_sending.c',
    'standard.c',
    'standard_number.c',
    'suit_terms.c',
    'web_socket.c',
    'webdriver.c',
    'words.c',
  ) + [built_in_flows, page_scripts, recorder_scripts, witness_script],
  include_directories: inc, implicit_include_directories: false, dependencies: robot_deps)
robot = declare_dependency(link_with: robot_lib, dependencies: robot_deps)
