# Without what draws pages, so that intake can have it.
signature_deps = [host, crypto, dependency('zlib')]
signature_lib = static_library('signature',
  files('cms_gm.c', 'cms_signature.c', 'der.c', 'pdf_afterwards.c', 'pdf_annotations.c',
    'pdf_appearance.c', 'pdf_changes.c', 'pdf_colour.c', 'pdf_mark.c', 'pdf_page_list.c', 'pdf_permission.c',
    'pdf_revision.c', 'pdf_same.c', 'pdf_signature.c', 'pdf_signature_find.c', 'pdf_signature_list.c', 'pdf_timestamp.c',
    'pdf_unpack.c', 'pdf_value.c', 'seal_signature.c', 'signature_roots.c', 'signer_certificate.c',
    'timestamp_token.c'),
  include_directories: inc, dependencies: signature_deps)
signature = declare_dependency(link_with: signature_lib, dependencies: signature_deps)

pango = dependency('pangocairo', version: '>=1.44').as_system('system')
pangofc = dependency('pangofc').as_system('system')
document_deps = [
  host,
  litigation,
  pango,
  pangofc,
  dependency('cairo-ft').as_system('system'),
  dependency('cairo-pdf').as_system('system'),
  dependency('fontconfig'),
  dependency('freetype2').as_system('system'),
  dependency('libqpdf'),
  dependency('libqrencode'),
  dependency('libzip'),
  dependency('zlib'),
]
document_lib = static_library('document',
  files(
    'certificate_facts.c',
    'certificate_page.c',
    'font.c',
    'glyph.c',
    'grid.c',
    'grid_draw.c',
    'grid_place.c',
    'package_read.c',
    'package_write.c',
    'page.c',
    'page_draw.c',
    'page_text.c',
    'paper_form.c',
    'paper_list.c',
    'paper_page.c',
    'paper_parts.c',
    'pdf_archive.c',
    'jpeg_head.c',
    'pdf_join.c',
    'pdf_pages.c',
    'pdf_read.c',
    'pdf_surface.c',
    'qr.c',
    'text_lines.c',
    'text_ties.c',
    'voucher.c',
    'voucher_rows.c',
    'voucher_table.c',
  ) + custom_target('srgb', output: 'srgb.c',
    command: [find_program('../../tools/make-icc.py'), '@OUTPUT@']),
  include_directories: inc, dependencies: document_deps)
document = declare_dependency(link_with: document_lib, dependencies: document_deps)
