/* An uploaded workbook. Either it is refused with a reason, or it becomes CSV in UTF-8. The input
 * is the workbook's XML parts, separated by NUL. The target packs them itself, because the ZIP's
 * checksums would refuse almost every mutation before the XML is read. */
#include <string.h>

#include "base/text.h"
#include "document/zip_writer.h"
#include "fuzz.h"
#include "intake/catalog.h"
#include "intake/workbook.h"

static const char *const part_names[] = {"_rels/.rels",
                                         "xl/workbook.xml",
                                         "xl/_rels/workbook.xml.rels",
                                         "xl/styles.xml",
                                         "xl/sharedStrings.xml",
                                         "xl/worksheets/sheet1.xml",
                                         "xl/worksheets/sheet2.xml"};

static void pack_parts(struct bytes parts, struct buf *out)
{
    DEFER(zip_writer_fini) struct zip_writer zip = {.at = {.s = 1800000000}};
    for (size_t i = 0, at = 0; i < COUNT_OF(part_names) && at < parts.n; i++) {
        const struct bytes part = {parts.p + at, strnlen((const char *)parts.p + at, parts.n - at)};
        at += part.n + 1;
        if (part.n == 0) continue;
        require(zip_writer_begin_file(&zip, bytes_str(part_names[i]), part.n, out) == GZ_OK);
        require(zip_writer_add_file_data(&zip, part, out) == GZ_OK);
    }
    require(zip_writer_finish(&zip, out) == GZ_OK);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct kind_field      fields[] = {{.type = FIELD_MONEY}, {.type = FIELD_DATE}};
    const struct kind            kind = {.fields_n = COUNT_OF(fields), .fields = fields};
    const struct mapping_column  columns[] = {{.header = BYTES_LIT("sum"), .field = 0},
                                              {.header = BYTES_LIT("day"), .field = 1}};
    const struct mapping         mapping = {.kind = &kind,
                                            .event_header = BYTES_LIT("id"),
                                            .columns_n = COUNT_OF(columns),
                                            .columns = columns};
    struct workbook_sheet_info   sheet = {0};
    struct workbook_read_options options = {&mapping, BYTES_LIT("remark"), &sheet};
    DEFER(buf_fini) struct buf   workbook = {0}, csv = {0};
    enum cell_defect             defect = CELL_NONE;
    pack_parts((struct bytes){data, size}, &workbook);
    const enum gz_err e = workbook_read(buf_bytes(&workbook), &options, &csv, &defect);
    if (e == GZ_OK) require(text_is_utf8(buf_bytes(&csv)) && text_is_utf8(bytes_str(sheet.name)));
    else require((e == GZ_MALFORMED || e == GZ_LIMIT) && defect != CELL_NONE);
    return 0;
}
