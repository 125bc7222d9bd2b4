#include "app/litigation/import/import_records.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/suit/find_loans.h"
#include "app/loan/loan_facts_from_records.h"
#include "app/record/corrected_field.h"
#include "app/record/correction_target.h"
#include "app/record/derived_values.h"
#include "app/record/entered_source.h"
#include "app/record/loan_number.h"
#include "app/record/make_record.h"
#include "base/beijing.h"
#include "base/heap_cleanup.h"
#include "base/wiped_buf.h"
#include "document/imported_record.h"
#include "document/voucher_rows.h"
#include "host/host.h"
#include "intake/item_builder.h"
#include "intake/kind_file.h"
#include "intake/masked_text.h"
#include "litigation/import_source.h"
#include "store/evidence/joined_matter.h"
#include "store/people/sheet_presence.h"

const char import_previous_record[] = "(previous)", import_reviewer[] = "(reviewer)";

/* What item_builder.h asks for beside twice a text's length. */
enum { MEMORY_A_FIELD = 1024 };

struct given_field {
    const char *name, *text;
};
struct planned_record {
    const struct kind *kind;
    struct {
        struct given_field *all;
        size_t              n;
    } given;
    struct bytes          files[IMPORT_FILES_MAX];
    /* The record as it will be read. Of a correction, `source` is that of its target. */
    struct voucher_record as_read;
    struct bytes          corrected_event;
};

void import_records_fini(struct import_records *list)
{
    pool_fini(&list->pool);
}

/* --- making the item, for the preview and for the writing ------------------------------------- */

struct item_room {
    struct item_builder builder;
    struct intake_item  item;
    struct arena        arena;
    struct buf          memory;
    char                number[ENTRY_ID_SIZE + 1], now[TIME_TEXT_SIZE];
    char                file_names[IMPORT_FILES_MAX][128];
};

static void item_room_free(struct item_room **room)
{
    if (*room == NULL) return;
    if ((*room)->arena.n > 0) explicit_bzero((*room)->arena.p, (*room)->arena.n);
    buf_fini(&(*room)->memory);
    free(*room);
}

/* The builder is large, and item_builder_start prepares it. */
static struct item_room *item_room_new(void)
{
    struct item_room *room = malloc(sizeof *room);
    if (room == NULL) return NULL;
    room->arena = (struct arena){0};
    room->memory = (struct buf){0};
    return room;
}

static const char *given_text(const struct planned_record *p, const char *name)
{
    POOL_EACH(field, p->given)
        if (strcmp(field->name, name) == 0) return field->text;
    return NULL;
}

static enum gz_err give_text(struct item_builder *b, const char *name, const char *text)
{
    const size_t at = kind_find(b->kind, bytes_str(name));
    assert(at < b->kind->fields_n);
    return text[0] == 0 ? GZ_OK
                        : item_builder_text(b, at, b->kind->fields[at].label, bytes_str(text));
}

/* A file is named after its field, because its own name may identify a person. */
static enum gz_err give_file(struct item_room *room, size_t index, struct bytes content)
{
    struct item_builder *b = &room->builder;
    const char           field[] = {'f', 'i', 'l', 'e', '/', (char)('1' + index), 0};
    const size_t         at = kind_find(b->kind, bytes_str(field));
    char                *name = room->file_names[index];
    struct original      o = {0};
    assert(at < b->kind->fields_n);
    const struct bytes label = b->kind->fields[at].label;
    (void)snprintf(name, sizeof room->file_names[index], "%.*s%s", (int)label.n,
                   (const char *)label.p, original_suffix(content));
    TRY(original_check(bytes_str(name), &(struct original_source){content.n, .whole = content},
                       &o));
    item_builder_original(b, at, label, &o, &(struct intake_value){.original = content});
    return GZ_OK;
}

/* When a loan's own events happened is the sheet's to say. Anything else happens with the import.
 */
static bool happens_with_import(const struct planned_record *p)
{
    const char *time = given_text(p, "occurred_at"), *day = given_text(p, "occurred_on");
    return !bytes_starts(p->kind->name, BYTES_LIT("loan.")) && (time == NULL || time[0] == 0) &&
           (day == NULL || day[0] == 0);
}

static const char *resolve_text(const struct import_records *list, const char *text,
                                const char *previous)
{
    if (text == import_reviewer) return list->reviewer == NULL ? "" : list->reviewer;
    return text == import_previous_record ? previous : text;
}

static enum gz_err make_item(const struct import_records *list, const struct planned_record *p,
                             const char *previous, struct time now, struct item_room *room)
{
    size_t size = (size_t)MEMORY_A_FIELD * (IMPORT_FILES_MAX + 4);
    POOL_EACH(field, p->given) size += 4 * strlen(field->text) + MEMORY_A_FIELD;
    TRY(buf_reserve(&room->memory, size));
    room->arena = (struct arena){.p = room->memory.p, .cap = room->memory.cap};
    uuid_v7(now, room->number);
    room->item = (struct intake_item){.source = p->as_read.source,
                                      .event_number = bytes_str(room->number),
                                      .matter = bytes_str(given_text(p, "contract_no")),
                                      .corrects = p->corrected_event,
                                      .is_typed = true};
    item_builder_start(&room->builder, 0, now, &room->arena);
    room->builder.kind = p->kind;
    POOL_EACH(field, p->given)
        TRY(give_text(&room->builder, field->name, resolve_text(list, field->text, previous)));
    if (given_text(p, "collected_by") == NULL)
        TRY(give_text(&room->builder, "collected_by", list->author));
    if (happens_with_import(p))
        TRY(give_text(&room->builder, "occurred_at", time_encode(now, BEIJING_MINUTES, room->now)));
    for (size_t i = 0; i < IMPORT_FILES_MAX; i++)
        if (p->files[i].n > 0) TRY(give_file(room, i, p->files[i]));
    item_builder_end(&room->builder, &room->item);
    return GZ_OK;
}

/* --- adding to the list ----------------------------------------------------------------------- */

static struct bytes keep_text(struct import_records *list, struct bytes text)
{
    return bytes_str(pool_copy_string(&list->pool, text));
}

static struct given_field copy_field(struct memory_pool *pool, const char *name, const char *text)
{
    const bool is_placeholder = text == import_previous_record || text == import_reviewer;
    return (struct given_field){pool_copy_string(pool, bytes_str(name)),
                                is_placeholder ? text : pool_copy_string(pool, bytes_str(text))};
}

static void take_fields(struct import_records *list, const char *const *fields,
                        struct planned_record *p)
{
    for (; fields != NULL && fields[0] != NULL; fields += 2) {
        if (given_text(p, fields[0]) != NULL) continue;
        const struct given_field field = copy_field(&list->pool, fields[0], fields[1]);
        POOL_APPEND(&list->pool, p->given, &field);
    }
}

static void add_fault(struct import_records *list, const void *place,
                      const struct kind_field *field, const char *hint)
{
    const struct import_record_fault fault = {
        place, field == NULL ? "" : pool_copy_string(&list->pool, field->name),
        field == NULL ? "" : pool_copy_string(&list->pool, field->label),
        pool_copy_string(&list->pool, bytes_str(hint))};
    POOL_APPEND(&list->pool, list->faults, &fault);
}

static enum gz_err keep_value_as_read(struct import_records *list, const struct kind_field *field,
                                      struct bytes json, struct voucher_record *r)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    TRY(plain_text_add(json, &text));
    r->fields[r->fields_n++] =
        (struct voucher_field){field->name, field->label, keep_text(list, buf_bytes(&text))};
    return GZ_OK;
}

/* Of what intake derives, only a file's signature matters to the screening. */
static enum gz_err keep_values_as_read(struct import_records *list, const struct intake_item *item,
                                       struct voucher_record *r)
{
    DEFER(derived_values_fini) struct derived_values derived = {0};
    TRY(derive_signature(list->bank, item, list->now, &derived));
    r->fields = pool_alloc(&list->pool, (item->values_n + derived.n) * sizeof *r->fields);
    if (r->fields == NULL) return GZ_MEMORY;
    for (const struct intake_value *v = item->values; v < item->values + item->values_n; v++)
        if (v->field->type != FIELD_FILE) TRY(keep_value_as_read(list, v->field, v->json, r));
    for (size_t i = 0; i < derived.n; i++)
        TRY(keep_value_as_read(list, derived.list[i].field, buf_bytes(&derived.list[i].json), r));
    return GZ_OK;
}

/* `p` has only what a correction adds to an ordinary record. */
static enum gz_err plan_record(struct import_records *list, const struct import_record *record,
                               struct planned_record p)
{
    DEFER(item_room_free) struct item_room *room = item_room_new();
    if (room == NULL) return GZ_MEMORY;
    p.kind = catalog_kind(list->bank->catalog, bytes_str(record->kind));
    assert(p.kind != NULL);
    take_fields(list, record->fields, &p);
    take_fields(list, record->defaults, &p);
    take_fields(list,
                IMPORT_FIELDS("contract_no", list->contract_no, "source_system",
                              IMPORT_SOURCE_SYSTEM, "gen_mechanism", "人工"),
                &p);
    TRY(pool_check_for_failed_allocation(&list->pool));
    for (size_t i = 0; i < IMPORT_FILES_MAX; i++) {
        p.files[i] = record->files[i];
        if (p.files[i].n > 0) p.as_read.planned_files |= (uint8_t)(1u << i);
    }
    const char *previous = list->n == 0 ? "" : (const char *)list->all[list->n - 1].as_read.id.p;
    TRY(make_item(list, &p, previous, list->now, room));
    for (const struct intake_defect *d = room->item.defects;
         d < room->item.defects + room->item.defects_n; d++)
        add_fault(list, record->place, kind_field_named(p.kind, d->field), d->hint);
    /* It must come after every stored record's, and the list may have been begun long ago. */
    uuid_v7(clock_now(), room->number);
    p.as_read.id = p.as_read.event = keep_text(list, bytes_str(room->number));
    p.as_read.kind = p.kind->name;
    p.as_read.kind_label = p.kind->label;
    p.as_read.received_ms = time_to_ms(clock_now());
    p.as_read.is_planned = true;
    TRY(keep_values_as_read(list, &room->item, &p.as_read));
    POOL_APPEND(&list->pool, *list, &p);
    return pool_check_for_failed_allocation(&list->pool);
}

enum gz_err import_records_add(struct import_records *list, const struct import_record *record)
{
    return plan_record(list, record,
                       (struct planned_record){.as_read.source = BYTES_LIT(ENTERED_SOURCE)});
}

/* Appends the value as the corrected field writes it, or nothing if the field refuses it. */
static enum gz_err check_corrected_value(struct import_records          *list,
                                         const struct import_correction *c,
                                         const struct kind_field *field, struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf memory = {0};
    struct field_value               made;
    assert(c->value[0] != 0);
    TRY(buf_reserve(&memory, 4 * strlen(c->value) + MEMORY_A_FIELD));
    struct arena arena = {.p = memory.p, .cap = memory.cap};
    TRY(field_value_make(field, bytes_str(c->value), list->now, &arena, &made));
    if (made.defect == CELL_NONE) return plain_text_add(made.json, out);
    add_fault(list, c->place, field, made.hint);
    return GZ_OK;
}

enum gz_err import_records_correct(struct import_records *list, const struct import_correction *c)
{
    DEFER(wiped_buf_fini) struct buf value = {0};
    const struct kind               *kind = catalog_kind(list->bank->catalog, c->record->kind);
    const struct kind_field         *field = kind_field_named(kind, bytes_str(c->field));
    assert(field != NULL && record_field_is_correctable(kind, field));
    TRY(check_corrected_value(list, c, field, &value));
    if (value.n == 0) return GZ_OK;
    const struct planned_record p = {.as_read = {.source = keep_text(list, c->record->source),
                                                 .corrects = keep_text(list, c->record->id),
                                                 .corrected_name = field->name,
                                                 .corrected_label = field->label},
                                     .corrected_event = keep_text(list, c->record->event)};
    const struct import_record  correction = {
        CORRECTION_KIND,
        IMPORT_FIELDS("corrects", (const char *)p.corrected_event.p, "field", c->field, "value",
                      pool_copy_string(&list->pool, buf_bytes(&value)), "reason", c->reason),
        .place = c->place};
    return plan_record(list, &correction, p);
}

/* --- keeping a copy for the writing ----------------------------------------------------------- */

static bool can_be_copied(const struct planned_record *p)
{
    POOL_EACH(field, p->given)
        if (strstr(field->text, IMPORT_REASON_FRONT) != NULL) return false;
    return p->as_read.planned_files == 0 && p->corrected_event.n == 0;
}

bool import_records_copy(const struct import_records *list, struct memory_pool *pool,
                         struct import_records *out)
{
    POOL_EACH(p, *list)
        if (!can_be_copied(p)) return false;
    *out = (struct import_records){.bank = list->bank};
    POOL_EACH(p, *list) {
        struct planned_record copy = {p->kind, .as_read.source = BYTES_LIT(ENTERED_SOURCE)};
        copy.given.all = pool_alloc(pool, p->given.n * sizeof *copy.given.all);
        if (copy.given.all == NULL) return false;
        POOL_EACH(field, p->given)
            copy.given.all[copy.given.n++] = copy_field(pool, field->name, field->text);
        POOL_APPEND(pool, *out, &copy);
    }
    return true;
}

/* --- writing and reading ---------------------------------------------------------------------- */

/* *answer is about the record before, and then about this one. */
static enum gz_err write_record(const struct import_records *list, const struct planned_record *p,
                                struct db *db, struct time now, struct matter_session *matter,
                                struct intake_answer *answer)
{
    DEFER(item_disclosures_fini) struct item_disclosures made = {0};
    DEFER(item_room_free) struct item_room              *room = item_room_new();
    if (room == NULL) return GZ_MEMORY;
    TRY(make_item(list, p, answer->record.uuid, now, room));
    if (room->item.defects_n > 0) return GZ_CONFLICT;
    TRY(record_make_of(list->bank, db, &room->item,
                       &(struct record_help){.made = &made, .matter = matter}, 0, now, answer));
    return answer->result == INTAKE_ACCEPTED ? GZ_OK : GZ_CONFLICT;
}

/* From this transaction on, the loan counts as one that the sheet has (filing/lacking_loan.h). */
static enum gz_err note_if_balance(const struct planned_record *p, struct db *db, int64_t loan_id)
{
    const char *event = given_text(p, "event");
    const bool  is_case = bytes_eq(p->kind->name, BYTES_LIT(JUDGMENT_KIND)) && event != NULL &&
                          strcmp(event, "balance") == 0;
    if (!is_case && !bytes_eq(p->kind->name, BYTES_LIT(BALANCE_KIND))) return GZ_OK;
    const char *text = given_text(p, is_case ? "day" : "occurred_on");
    struct date day;
    if (text == NULL || date_decode(bytes_str(text), &day) != GZ_OK) return GZ_OK;
    return sheet_presence_note_balance(db, loan_id, is_case, (int32_t)date_to_days(day));
}

enum gz_err import_records_write(const struct import_records *list, struct db *db, struct time now,
                                 int64_t *loan_id)
{
    DEFER(matter_session_fini) struct matter_session matter = {0};
    struct intake_answer                             answer = {0};
    *loan_id = 0;
    if (list->faults.n > 0) return GZ_CONFLICT;
    if (list->n == 0) return GZ_OK;
    POOL_EACH(p, *list) TRY(write_record(list, p, db, now, &matter, &answer));
    TRY(matter_session_keep(db, &matter));
    TRY(joined_matter_loan(db, matter.matter.id, loan_id));
    POOL_EACH(p, *list) TRY(note_if_balance(p, db, *loan_id));
    return GZ_OK;
}

enum gz_err import_records_find_loan(const struct bank *bank, struct db *db,
                                     struct memory_pool *pool, const char **number,
                                     int64_t *loan_id)
{
    DEFER(wiped_buf_fini) struct buf first = {0};
    const struct bytes               source = BYTES_LIT(ENTERED_SOURCE);
    const enum gz_err e = loan_number_search(bank, db, source, bytes_str(*number), loan_id);
    if (e != GZ_MISSING) return e;
    TRY(loan_search_undo_correction(bank, db, bytes_str(*number), &first));
    if (first.n == 0) return GZ_MISSING;
    *number = pool_copy_string(pool, buf_bytes(&first));
    return loan_number_search(bank, db, source, buf_bytes(&first), loan_id);
}

enum gz_err import_records_read_facts(const struct import_records *list, struct db *db,
                                      struct loan_facts *out, const char **why)
{
    DEFER(loan_facts_fini) struct loan_facts      f = {0};
    DEFER(free_pointer_at) struct voucher_record *planned = calloc(list->n + 1, sizeof *planned);
    if (planned == NULL) return GZ_MEMORY;
    const enum gz_err e = loan_facts_read_with_unpublished_records(
        list->bank, db, true, bytes_str(list->contract_no), &f, why);
    if (e != GZ_MISSING) TRY(e);
    else f.matter_id = LOAN_NOT_STORED;
    for (size_t i = 0; i < list->n; i++) planned[i] = list->all[i].as_read;
    TRY(loan_facts_append_planned(&f, planned, list->n));
    *out = f;
    f = (struct loan_facts){0};
    return GZ_OK;
}
