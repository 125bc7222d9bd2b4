/* How records show that an import has made them from a person's sheets or scans. Pure. */
#pragma once

#define IMPORT_SOURCE_SYSTEM "台账导入" /* their source_system */
/* What papers and pages say of such records. It names no day from which they are proved, because a
 * court may first have witnessed them long after the import. */
#define IMPORT_PROVES "由本行事后从表格或扫描件导入"
