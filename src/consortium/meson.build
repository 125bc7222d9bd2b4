# The engine's protobuf: the code is made here, and is not held to our warnings.
protobuf = dependency('libprotobuf-c')
abci_proto = custom_target('abci_proto', input: 'abci.proto',
  output: ['abci.pb-c.c', 'abci.pb-c.h'],
  command: [find_program('protoc-c'), '--proto_path=@CURRENT_SOURCE_DIR@',
    '--c_out=@OUTDIR@', '@INPUT@'])
abci_proto_lib = static_library('abci_proto', abci_proto, c_args: ['-w'], dependencies: protobuf)
abci_messages = declare_dependency(link_with: abci_proto_lib, sources: abci_proto[1],
  dependencies: protobuf)

consortium_deps = [witness, abci_messages, jansson]
consortium_lib = static_library('consortium',
  files(
    'abci_app.c',
    'abci_server.c',
    'abci_snapshot.c',
    'abci_wire.c',
    'block_governance.c',
    'block_log.c',
    'block_open.c',
    'block_proposal.c',
    'block_restore.c',
    'block_submit.c',
    'chain_node.c',
    'closing_fetch.c',
    'cosign_exchange.c',
    'engine.c',
    'engine_watch.c',
    'fork.c',
    'growth_rate.c',
    'held_submissions.c',
    'impersonation.c',
    'outside_witnesses.c',
    'proposed_policy.c',
    'size_queue.c',
    'snapshots.c',
    'consensus_stall_detector.c',
    'submission_sharing.c',
  ),
  include_directories: inc, dependencies: consortium_deps)
consortium = declare_dependency(link_with: consortium_lib, dependencies: consortium_deps)
