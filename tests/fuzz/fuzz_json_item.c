/* Items as JSON, of every installed kind: what is accepted is whole, what is refused says where and
 * why. Run from the root of the tree.
 * fuzz-with: src/host/alarm.c
 * fuzz-with: src/intake/header_text.c src/intake/sheet_unit.c src/intake/batch_head.c
 * fuzz-with: src/intake/table_row.c src/intake/typed_cell.c src/intake/sheet_time.c
 * fuzz-with: src/intake/cell_sign.c src/intake/masked_text.c
 * fuzz-with: src/intake/original_reader.c src/intake/original_end.c src/intake/pdf_end.c
 * fuzz-with: src/host/path_text.c src/host/settled_file.c src/intake/charset_sign.c
 * fuzz-with: src/intake/json_item.c src/intake/item_builder.c
 * fuzz-with: src/intake/catalog.c src/intake/cell_defect.c
 * fuzz-with: src/intake/field_value.c src/intake/kind_field.c src/intake/kind_file.c
 * fuzz-with: src/intake/mapping_file.c src/intake/original.c src/intake/yaml_form.c
 * fuzz-with: src/intake/sheet_cell.c
 * fuzz-with: src/intake/mapping_column.c src/intake/conversion.c src/host/file.c
 * fuzz-with: src/intake/batch_header.c src/intake/cell_split.c src/intake/charset.c
 * fuzz-with: src/intake/row_reader.c src/intake/delimited_rows.c src/intake/json_lines_rows.c
 * fuzz-with: src/intake/xml_rows.c -I/usr/include/libxml2 -lxml2 src/host/folder_list.c
 * fuzz-with: src/host/yaml_mend.c src/host/saved_text.c src/host/typed_word.c
 * fuzz-with: src/host/host.c src/host/confined_file.c src/host/yaml.c -lyaml */
#include "intake/json_item.h"

#include "base/text.h"
#include "core/json.h"
#include "fuzz.h"

static struct json_item_reader *reader(void)
{
    static struct catalog          *catalog;
    static struct json_item_reader *r;
    struct buf                      why = {0};
    if (r != NULL) return r;
    require(catalog_open("data/kinds", "data/mappings", &catalog, &why) == GZ_OK);
    require(json_item_open(catalog, &r) == GZ_OK);
    buf_fini(&why);
    return r;
}

/* Any name that begins with p is there. */
static bool part(void *ctx, struct bytes name, struct json_item_part *out)
{
    (void)ctx;
    out->content = BYTES_LIT("%PDF-1.4 of a part");
    out->size = out->content.n;
    return name.n > 0 && name.p[0] == 'p';
}

static void check_value(const struct intake_value *v)
{
    static uint8_t space[64 * 1024];
    struct arena   arena = {space, 0, sizeof space};
    struct json    j;
    struct bytes   text;
    if (v->field->type == FIELD_FILE) {
        require(v->original.n > 0 && v->file_name.n > 0 && v->media_type != NULL);
        return;
    }
    require(json_init(&j, v->json) == GZ_OK);
    require(json_text(&j, &arena, &text) == GZ_OK && json_end(&j) == GZ_OK);
    require(text.n > 0 && text.n <= CATALOG_TEXT_MAX);
}

static void check_defects(const struct intake_item *item)
{
    for (size_t i = 0; i < item->defects_n; i++) {
        const struct intake_defect *d = &item->defects[i];
        require(d->line == 3 && d->code[0] != 0 && d->hint[0] != 0);
        require(text_is_utf8(d->column) && (d->column.n == 0 || d->column.p[0] == '/'));
    }
}

static void check_item(const struct intake_item *item)
{
    size_t missing = 0;
    require(item->kind != NULL && item->matter.n > 0 && item->source.n > 0);
    require(item->event_number.n > 0 && item->event_number.n <= INTAKE_EVENT_NUMBER_MAX);
    for (size_t i = 0; i < item->kind->fields_n; i++) missing += item->kind->fields[i].required;
    for (size_t i = 0; i < item->values_n; i++) {
        missing -= item->values[i].field->required;
        check_value(&item->values[i]);
    }
    require(missing == 0);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct time            now = {1795594800, 0};
    const struct json_item_parts parts = {NULL, part, NULL};
    struct intake_item           item;
    const struct bytes           text = {data, size};
    require(json_item_read(reader(), text, 3, now, &parts, &item) == GZ_OK);
    check_defects(&item);
    if (item.defects_n == 0) check_item(&item);
    json_item_forget(reader());
    return 0;
}
