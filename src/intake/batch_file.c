#include "intake/batch_file.h"

#include <stdlib.h>
#include <string.h>

#include "host/file.h"
#include "intake/cell_sign.h"
#include "intake/event_key.h"
#include "intake/item_builder.h"
#include "core/json_tree.h"
#include "intake/kind_file.h"
#include "intake/mapping_file.h"
#include "intake/row_reader.h"
#include "intake/spreadsheet_damage.h"

enum { NO_COLUMN = CATALOG_COLUMNS_MAX, CELL_NOTICES_MAX = 3 };

/* Read (eight times its bytes at most) and of JSON its nodes with their paths, converted and quoted
 * (eight times), and sentences made for its defects. */
static_assert(16 * ROW_SIZE_MAX + JSON_TREE_MEMORY +
                  JSON_TREE_NODES_MAX * (MAPPING_HEADER_MAX + 8) + INTAKE_DEFECTS_MAX * 1024 <=
              ROW_MEMORY);
static_assert(FIELD_FUTURE_MAX_S == 5 * 60); /* as batch_file.h says */
static_assert((int)ROW_SIZE_MAX == (int)BATCH_ROW_MAX);

struct batch_file {
    const struct mapping     *m;
    char                     *folder;
    struct time               now;
    struct bytes              content;
    struct row_reader        *rows;
    bool                      lost_is_known;
    /* found when the first number is suspected */
    struct spreadsheet_damage lost;
    size_t                    column[CATALOG_FIELDS_MAX]; /* of a field, NO_COLUMN: none */
    struct arena              arena;                      /* of the row */
    struct row                row;
    struct bytes              texts[CATALOG_FIELDS_MAX]; /* converted */
    struct item_builder       maker;
    size_t                    originals_n;
    struct buf                originals[KIND_FILES_MAX];
    struct original_file      files[KIND_FILES_MAX]; /* the large ones among them */
};

/* --- the fields of a row ---------------------------------------------------------------------- */

static enum gz_err take_original(struct batch_file *f, size_t field, struct bytes column,
                                 struct bytes cell)
{
    struct buf           *content = &f->originals[f->originals_n];
    struct original_file *file = &f->files[f->originals_n];
    struct original       o;
    assert(f->originals_n < COUNT_OF(f->originals)); /* the kind has no more */
    f->originals_n++;
    TRY(original_read(f->folder, cell, content, file, &o));
    const struct intake_value value = {.original = buf_bytes(content),
                                       .file = file->fd < 0 ? NULL : file};
    item_builder_original(&f->maker, field, column, &o, &value);
    return GZ_OK;
}

static enum gz_err take_text(struct batch_file *f, size_t field, struct bytes column,
                             struct bytes text)
{
    f->texts[field] = text;
    if (f->m->kind->fields[field].type != FIELD_FILE || text.n == 0)
        return item_builder_text(&f->maker, field, column, text);
    if (f->folder != NULL) return take_original(f, field, column, text);
    item_builder_spoilt(&f->maker, field, column, CELL_FILE_MISSING);
    return GZ_OK;
}

/* Has a spreadsheet cut this number's last digits off? *lost is then the defect that was found in
 * its column, else CELL_NONE. column: its place in f->lost. */
static enum gz_err check_digits(struct batch_file *f, const struct conversion *c,
                                const enum cell_defect *column, struct bytes text,
                                enum cell_defect *lost)
{
    *lost = CELL_NONE;
    if (c->keep_zeros || !spreadsheet_damage_suspects(text)) return GZ_OK;
    if (!f->lost_is_known) TRY(spreadsheet_damage_find(f->m, f->content, &f->lost));
    f->lost_is_known = true;
    *lost = *column;
    return GZ_OK;
}

/* Places that hold CELL_NONE are left out. */
static void add_notices(struct batch_file *f, struct bytes column, struct bytes field,
                        const enum cell_defect notices[CELL_NOTICES_MAX])
{
    for (size_t i = 0; i < CELL_NOTICES_MAX; i++)
        if (notices[i] != CELL_NONE) item_builder_notice(&f->maker, column, field, notices[i]);
}

/* A cell after its conversion. */
struct converted_cell {
    struct bytes     text;
    enum cell_defect defect, notices[CELL_NOTICES_MAX];
};

static enum gz_err convert_cell(struct batch_file *f, size_t at, struct converted_cell *out)
{
    const struct conversion *c = &f->m->columns[at].conversion;
    const struct row_cell   *cell = &f->row.cells[at];
    enum cell_defect         lost = CELL_NONE;
    *out = (struct converted_cell){.defect = cell->defect};
    if (out->defect == CELL_NONE)
        TRY(conversion_apply(c, cell->text, &f->arena, &out->text, &out->defect));
    if (out->defect == CELL_NONE) TRY(check_digits(f, c, &f->lost.columns[at], out->text, &lost));
    if (lost == CELL_LOST_DIGITS) out->defect = lost;
    if (out->defect != CELL_NONE) return GZ_OK;
    out->notices[0] = lost;
    out->notices[1] = cell->notice;
    out->notices[2] = conversion_notice(c, cell->text);
    return GZ_OK;
}

/* Joins a day with its time of day. If the row has none, the day is recorded as a day, or refused
 * where the kind has no field for that: a time is never made up. */
static enum gz_err take_day_and_clock(struct batch_file *f, const struct mapping_column *column,
                                      struct bytes day)
{
    const struct kind    *kind = f->m->kind;
    const struct bytes    header = f->m->columns[column->clock].header;
    const size_t          day_field = kind_day_field(kind, column->field);
    struct converted_cell clock;
    TRY(convert_cell(f, column->clock, &clock));
    if (clock.defect == CELL_NONE && clock.text.n == 0 && day_field < kind->fields_n)
        return take_text(f, day_field, column->header, day);
    if (clock.defect != CELL_NONE || clock.text.n == 0) {
        item_builder_spoilt(&f->maker, column->field, header,
                            clock.defect != CELL_NONE ? clock.defect : CELL_REQUIRED);
        return GZ_OK;
    }
    add_notices(f, header, kind->fields[column->field].name, clock.notices);
    uint8_t *time = arena_alloc(&f->arena, day.n + 1 + clock.text.n);
    if (time == NULL) return GZ_MEMORY;
    memcpy(time, day.p, day.n);
    time[day.n] = ' ';
    memcpy(time + day.n + 1, clock.text.p, clock.text.n);
    return take_text(f, column->field, column->header,
                     (struct bytes){time, day.n + 1 + clock.text.n});
}

/* occurred_on is required where it stands for occurred_at. */
static bool is_required_column(const struct mapping *m, size_t field)
{
    const struct kind_field *about = &m->kind->fields[field];
    return about->required ||
           (about->type == FIELD_DATE &&
            kind_day_field(m->kind, kind_find(m->kind, BYTES_LIT("occurred_at"))) == field);
}

static enum gz_err take_cell(struct batch_file *f, size_t field)
{
    const size_t                 at = f->column[field];
    const struct mapping_column *column = &f->m->columns[at];
    struct converted_cell        cell;
    TRY(convert_cell(f, at, &cell));
    if (cell.defect == CELL_NONE && cell.text.n == 0 && is_required_column(f->m, field))
        cell.defect = field_is_blank_text(f->row.cells[at].text) ? CELL_REQUIRED : CELL_NO_VALUE;
    if (cell.defect != CELL_NONE) return item_builder_unread(&f->maker, column, cell.defect);
    add_notices(f, column->header, f->m->kind->fields[field].name, cell.notices);
    if (column->has_clock && cell.text.n > 0) return take_day_and_clock(f, column, cell.text);
    return take_text(f, field, column->header, cell.text);
}

static enum gz_err take_fields(struct batch_file *f, struct intake_item *out)
{
    const struct mapping *m = f->m;
    for (size_t i = 0; i < m->kind->fields_n; i++)
        if (f->column[i] != NO_COLUMN) TRY(take_cell(f, i));
    TRY(item_builder_constants(&f->maker, m));
    if (item_builder_has(&f->maker, m->matter_field)) out->matter = f->texts[m->matter_field];
    if (m->corrects_field >= 0 && item_builder_has(&f->maker, (size_t)m->corrects_field))
        out->corrects = f->texts[m->corrects_field];
    return GZ_OK;
}

/* *out stays empty where it is refused. */
static enum gz_err take_event_number(struct batch_file *f, struct bytes *out)
{
    const struct mapping  *m = f->m;
    const struct row_cell *cell = &f->row.event;
    struct bytes           text = cell->text;
    enum cell_defect       what = cell->defect, lost = CELL_NONE;
    if (what == CELL_NONE && (m->event.digits > 0 || m->spreadsheet) && text.n > 0)
        TRY(conversion_apply(&m->event, cell->text, &f->arena, &text, &what));
    if (what == CELL_NONE) TRY(check_digits(f, &m->event, &f->lost.event, text, &lost));
    if (lost == CELL_LOST_DIGITS) what = lost;
    if (what != CELL_NONE) {
        item_builder_refuse(&f->maker, m->event_header, what);
        return GZ_OK;
    }
    const enum cell_defect notices[CELL_NOTICES_MAX] = {lost, cell->notice};
    add_notices(f, m->event_header, (struct bytes){0}, notices);
    *out = item_builder_event_number(&f->maker, m->event_header, text);
    return GZ_OK;
}

/* Leaves *out empty if the cell cannot be part of a key. The defects of a cell that also fills a
 * field are reported with that field. */
static enum gz_err take_key_part(struct batch_file *f, size_t at, struct bytes *out)
{
    const struct mapping_column *column = &f->m->columns[at];
    const bool                   is_key_only =
        column->field == MAPPING_NO_FIELD && column->conversion.clock == CLOCK_NONE;
    struct converted_cell cell;
    TRY(convert_cell(f, at, &cell));
    if (cell.defect != CELL_NONE && !is_key_only) return GZ_OK;
    if (cell.defect == CELL_NONE)
        cell.defect = cell.text.n == 0 || cell_sign_of(cell.text) != SIGN_VALUE
                          ? CELL_KEY_PART
                          : field_check_typing(FIELD_TEXT, cell.text);
    if (cell.defect != CELL_NONE) {
        item_builder_refuse(&f->maker, column->header, cell.defect);
        return GZ_OK;
    }
    if (is_key_only) add_notices(f, column->header, (struct bytes){0}, cell.notices);
    *out = item_builder_look(&f->maker, column->header, cell.text);
    return GZ_OK;
}

static enum gz_err take_key(struct batch_file *f, struct bytes *out)
{
    struct bytes parts[MAPPING_KEY_PARTS_MAX] = {0};
    bool         is_whole = true;
    for (size_t i = 0; i < f->m->key.parts_n; i++) {
        TRY(take_key_part(f, f->m->key.parts[i], &parts[i]));
        is_whole &= parts[i].n > 0;
    }
    return is_whole ? event_key_make(f->m, parts, &f->arena, out) : GZ_OK;
}

static enum gz_err take_row(struct batch_file *f, struct intake_item *out)
{
    const struct row *r = &f->row;
    for (size_t i = 0; i < r->defects_n; i++)
        item_builder_refuse(&f->maker, r->defects[i].column, r->defects[i].what);
    if (!r->has_cells) {
        /* The number is told where it can be: it helps to find the row in the source. */
        if (f->m->key.parts_n == 0 && item_is_event_number(r->event.text))
            out->event_number = r->event.text;
        return GZ_OK;
    }
    TRY(f->m->key.parts_n > 0 ? take_key(f, &out->event_number)
                              : take_event_number(f, &out->event_number));
    TRY(take_fields(f, out));
    /* The time of day is not read beside an empty day, and yet it may have spoilt the key. */
    if (out->event_number.n == 0 && f->maker.defects_n == 0)
        item_builder_refuse(&f->maker, f->m->event_header, CELL_EVENT_NUMBER);
    return GZ_OK;
}

static void forget_row(struct batch_file *f)
{
    for (size_t i = 0; i < f->originals_n; i++) {
        buf_fini(&f->originals[i]);
        file_close(&f->files[i].fd);
    }
    f->originals_n = 0;
    if (f->arena.n > 0) explicit_bzero(f->arena.p, f->arena.n);
    f->arena.n = 0;
}

enum gz_err batch_file_next(struct batch_file *f, struct intake_item *out)
{
    forget_row(f);
    TRY(row_reader_next(f->rows, &f->arena, &f->row));
    struct intake_item item = {.source = f->m->source,
                               .is_typed = f->m->spreadsheet && !f->m->has_places};
    item_builder_start(&f->maker, f->row.line, f->now, &f->arena);
    f->maker.kind = f->m->kind;
    TRY(take_row(f, &item));
    item_builder_end(&f->maker, &item);
    *out = item;
    return GZ_OK;
}

/* --- the file --------------------------------------------------------------------------------- */

static void place_columns(struct batch_file *f)
{
    for (size_t i = 0; i < COUNT_OF(f->column); i++) f->column[i] = NO_COLUMN;
    for (size_t i = 0; i < f->m->columns_n; i++)
        if (f->m->columns[i].field != MAPPING_NO_FIELD) f->column[f->m->columns[i].field] = i;
}

/* Without a header a day without events is an empty file. */
static bool is_incomplete(const struct mapping *m, struct bytes content)
{
    return content.n == 0 && m->format != ROWS_JSON_LINES && m->positions_n == 0;
}

static bool is_of_header(enum cell_defect what)
{
    return (what >= CELL_HEADER_FIRST && what <= CELL_HEADER_TWICE) || what == CELL_CSV_QUOTE;
}

enum gz_err batch_file_open(const struct mapping *m, struct bytes content, const char *folder,
                            struct time now, struct batch_file **out, struct batch_refusal *why)
{
    struct row_defect wrong = {.what = CELL_BATCH_EMPTY};
    if (is_incomplete(m, content)) return batch_refuse(why, &wrong);
    DEFER(batch_file_close) struct batch_file *f = calloc(1, sizeof *f);
    if (f == NULL) return GZ_MEMORY;
    f->m = m;
    f->now = now;
    f->content = content;
    f->folder = folder == NULL ? NULL : strdup(folder);
    f->arena = (struct arena){.p = malloc(ROW_MEMORY), .cap = ROW_MEMORY};
    if ((folder != NULL && f->folder == NULL) || f->arena.p == NULL) return GZ_MEMORY;
    place_columns(f);
    const enum gz_err e = row_reader_open(m, content, &f->rows, &wrong);
    if (e == GZ_MALFORMED && is_of_header(wrong.what))
        return batch_refuse_header(m, content, &wrong, why);
    if (e == GZ_MALFORMED) return batch_refuse(why, &wrong);
    TRY(e);
    *out = f;
    f = NULL;
    return GZ_OK;
}

void batch_file_close(struct batch_file **f)
{
    if (*f == NULL) return;
    forget_row(*f);
    free((*f)->arena.p);
    row_reader_close(&(*f)->rows);
    free((*f)->folder);
    free(*f);
    *f = NULL;
}
