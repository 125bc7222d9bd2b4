#include "app/loan/issue_voucher.h"

#include <stdlib.h>
#include <string.h>

#include "app/kept_holder.h"
#include "app/loan/opened_rows.h"
#include "app/record/correction_target.h"
#include "app/record/loan_number.h"
#include "app/record/record_parts.h"
#include "base/folded_number.h"
#include "base/wiped_buf.h"
#include "intake/field_value.h"
#include "intake/masked_text.h"
#include "litigation/loan_chain.h"
#include "store/evidence/correction.h"
#include "store/evidence/joined_matter.h"
#include "store/evidence/matter.h"
#include "store/evidence/search.h"

enum { MEMORY_PER_BYTE = 4, MEMORY_LEAST = 4 * 1024 };

static const char *const kinds[] = {"loan.contract",  "loan.drawdown", "loan.repayment_plan",
                                    "loan.repayment", "loan.rate",     CORRECTION_KIND};

#define BY_HAND "，不能合并计算：请改由人工办理，每条记录仍可单独出具证书"
static const char too_many_records[] = "该笔贷款的记录超过20000条" BY_HAND;
static const char too_many_notes[] = "该笔贷款的借据超过200笔" BY_HAND;

struct issuing {
    const struct bank          *bank;
    struct db                  *db;
    const struct voucher_query *q;
    voucher_visitor             visit;
    void                       *ctx;
    struct voucher_summary     *out;
    const char                **why;
    size_t                      rows, notes_n;
    struct hash                 notes[VOUCHER_NOTES_MAX]; /* of the number of each */
    uint64_t                    seq;                      /* of the last record, in the loan */
    int64_t                     alone_id;   /* not 0: the records of this matter alone count */
    bool                        has_source; /* the one that is asked for has sent any */
    int64_t                     keys_id;    /* the matter whose keys are open; 0: none */
    struct matter_keys         *keys;
    struct row                 *row;
};
/* The record being decrypted. All records of a loan share its buffers and ciphers. */
struct row {
    struct vault_ready  ciphers[SIDES];
    struct record_parts parts;
    struct buf          memory, texts; /* texts: what the values point into */
    struct opened_row   opened;
    struct issued_value values[VOUCHER_FIELDS_MAX];
    size_t              from[VOUCHER_FIELDS_MAX], to[VOUCHER_FIELDS_MAX]; /* in texts */

    struct correction_target target; /* of a correction */
};

static void row_free(struct row **r)
{
    if (*r == NULL) return;
    for (size_t i = 0; i < SIDES; i++) vault_ready_fini(&(*r)->ciphers[i]);
    record_parts_fini(&(*r)->parts);
    correction_target_fini(&(*r)->target);
    wiped_buf_fini(&(*r)->memory);
    wiped_buf_fini(&(*r)->texts);
    free(*r);
    *r = NULL;
}

/* Wipes the text first, because a buffer that grows leaves its old memory behind. */
static void empty_buffer(struct buf *b)
{
    if (b->n > 0) explicit_bzero(b->p, b->n);
    b->n = 0;
}

static void row_reset(struct row *r, const struct loan_record_row *found)
{
    for (size_t i = 0; i < SIDES; i++) empty_buffer(&r->parts.plain[i]);
    empty_buffer(&r->texts);
    correction_target_fini(&r->target);
    r->target.field = NULL;
    r->opened = (struct opened_row){.row = {.found = found, .values = r->values}};
}

/* Returns an empty arena in which `size` bytes of input can be decoded. */
static enum gz_err row_arena(struct row *r, size_t size, struct arena *out)
{
    const size_t room = MEMORY_LEAST + MEMORY_PER_BYTE * size;
    if (r->memory.cap < room) wiped_buf_fini(&r->memory);
    TRY(buf_reserve(&r->memory, room));
    *out = (struct arena){.p = r->memory.p, .cap = r->memory.cap};
    return GZ_OK;
}

static enum gz_err refuse(struct issuing *x, enum gz_err e, const char *why)
{
    *x->why = why;
    return e;
}

/* --- values ----------------------------------------------------------------------------------- */

/* Loan notes are told apart by their whole number as it is compared, also where it is shown masked.
 */
static enum gz_err digest_note(struct bytes json, struct opened_row *out)
{
    DEFER(wiped_buf_fini) struct buf plain = {0}, folded = {0};
    TRY(plain_text_add(json, &plain));
    TRY(folded_number_add(buf_bytes(&plain), &folded));
    out->has_note = true;
    out->note = hash_of(SUITE_GM, buf_bytes(&folded));
    return GZ_OK;
}

static enum gz_err note_number(struct issuing *x, struct hash h, uint64_t *out)
{
    size_t i = 0;
    while (i < x->notes_n && !hash_eq(x->notes[i], h)) i++;
    if (i == VOUCHER_NOTES_MAX)
        return x->q->is_unlimited ? GZ_OK : refuse(x, GZ_LIMIT, too_many_notes);
    if (i == x->notes_n) x->notes[x->notes_n++] = h;
    *out = i + 1;
    return GZ_OK;
}

/* A correction keeps its value as text; the corrected field may write it otherwise, such as a time.
 */
static enum gz_err write_as_corrected(const struct row *r, struct arena *arena, struct bytes *json)
{
    DEFER(wiped_buf_fini) struct buf plain = {0};
    const struct time                then = {.s = r->opened.row.found->head.received_ms / 1000};
    struct field_value               made;
    TRY(plain_text_add(*json, &plain));
    if (plain.n == 0 || r->target.field->type == FIELD_FILE) return GZ_OK;
    TRY(field_value_make(r->target.field, buf_bytes(&plain), then, arena, &made));
    if (made.defect == CELL_NONE) *json = made.json;
    return GZ_OK;
}

static enum gz_err add_value(struct issuing *x, const struct kind *kind, struct row *r,
                             struct disclosure d, struct arena *arena)
{
    const struct kind_field *own = kind_field_named(kind, d.name), *field = own;
    struct issued_row       *row = &r->opened.row;
    if (bytes_starts(d.name, BYTES_LIT("file/"))) return GZ_OK;
    if (row->values_n == VOUCHER_FIELDS_MAX) return refuse(x, GZ_LIMIT, "一条记录的字段过多");
    if (r->target.field != NULL && bytes_eq(d.name, BYTES_LIT("value"))) {
        field = r->target.field;
        TRY(write_as_corrected(r, arena, &d.value));
    }
    if (bytes_eq(field == NULL ? d.name : field->name, BYTES_LIT("note_no")))
        TRY(digest_note(d.value, &r->opened));
    r->from[row->values_n] = r->texts.n;
    /* Only a complaint's handlers read it, and not everybody who reaches its loan. */
    const bool is_masked = x->q->masked || strcmp(row->found->head.kind, "operation.step") == 0;
    TRY(is_masked ? masked_text_add(field, d.value, &r->texts)
                  : plain_text_add(d.value, &r->texts));
    r->to[row->values_n] = r->texts.n;
    r->values[row->values_n++] =
        (struct issued_value){.name = d.name, .label = own == NULL ? d.name : own->label};
    return GZ_OK;
}

static enum gz_err add_part(struct issuing *x, const struct kind *kind, struct bytes plain,
                            struct arena *arena, struct row *r)
{
    struct bytes      line;
    struct disclosure d;
    const char       *why;
    while (bytes_take_line(&plain, &line)) {
        if (disclosure_decode(line, arena, &d, &why) != GZ_OK) return GZ_CORRUPT;
        TRY(add_value(x, kind, r, d, arena));
    }
    return GZ_OK;
}

/* --- rows ------------------------------------------------------------------------------------- */

static enum gz_err open_keys(struct issuing *x, int64_t matter_id)
{
    struct matter m;
    if (x->keys_id == matter_id) return GZ_OK;
    const enum gz_err e = matter_get_id(x->db, matter_id, &m);
    TRY(e == GZ_MISSING ? GZ_CORRUPT : e);
    TRY(matter_keys_get(x->bank, x->db, &m, x->keys));
    x->keys_id = matter_id;
    return GZ_OK;
}

/* Both parts are there, and are the entry's. */
static enum gz_err open_parts(struct issuing *x, const struct loan_record_row *f, struct row *r)
{
    struct bytes entry, sealed;
    struct entry e;
    struct arena arena;
    const char  *why;
    TRY(loan_record_row_content(f, &entry, &sealed));
    TRY(row_arena(r, entry.n, &arena));
    if (entry_decode(entry, &arena, &e, &why) != GZ_OK) return GZ_CORRUPT;
    TRY(record_parts_unseal_next(x->db, &f->head, sealed, x->keys, r->ciphers, &r->parts));
    for (size_t i = 0; i < SIDES; i++)
        if (r->parts.state[i] != GZ_OK)
            return r->parts.state[i] == GZ_ERASED ? GZ_ERASED : GZ_CORRUPT;
    return record_parts_check(&r->parts, &e);
}

static enum gz_err find_corrected(struct issuing *x, const struct record *head, struct row *r)
{
    struct correction_target *t = &r->target;
    int64_t                   corrected_id;
    const enum gz_err         e = correction_get(x->db, head->id, &corrected_id);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    if (strcmp(head->kind, CORRECTION_KIND) != 0) {
        TRY(record_get_head(x->db, corrected_id, &t->record));
    } else {
        TRY(correction_target_of(x->bank, x->db, head->id, t));
        r->opened.row.corrected_name = t->field == NULL ? buf_bytes(&t->called) : t->field->name;
        r->opened.row.corrected_label = t->field == NULL ? buf_bytes(&t->called) : t->field->label;
    }
    r->opened.row.corrects = bytes_str(t->record.uuid);
    return GZ_OK;
}

/* Leaves *out unchanged if nothing corrects the record. */
static enum gz_err find_newest_correction(struct db *db, int64_t record_id, struct record *out)
{
    int64_t           id;
    const enum gz_err e = correction_latest(db, record_id, &id);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    return record_get_head(db, id, out);
}

static enum gz_err open_row(struct issuing *x, const struct loan_record_row *f, struct row *r)
{
    const struct kind *kind = catalog_kind(x->bank->catalog, bytes_str(f->head.kind));
    const struct buf  *plain = r->parts.plain;
    struct arena       arena;
    row_reset(r, f);
    TRY(open_parts(x, f, r));
    if (f->has_corrections) TRY(find_corrected(x, &f->head, r));
    TRY(row_arena(r, plain[SIDE_BUSINESS].n + plain[SIDE_IDENTITY].n, &arena));
    for (size_t i = 0; i < SIDES; i++) TRY(add_part(x, kind, buf_bytes(&plain[i]), &arena, r));
    for (size_t i = 0; i < r->opened.row.values_n; i++)
        r->values[i].text = bytes_slice(buf_bytes(&r->texts), r->from[i], r->to[i]);
    r->opened.row.kind_label = kind == NULL ? (struct bytes){NULL, 0} : kind->label;
    return GZ_OK;
}

/* *out is valid until the next call. A loan may have been destroyed since its rows were kept. */
static enum gz_err find_or_open_row(struct issuing *x, const struct loan_record_row *f,
                                    const struct opened_row **out)
{
    TRY(open_keys(x, f->head.matter_id));
    const bool may_keep = !x->q->masked && x->keys->state[SIDE_IDENTITY] == GZ_OK &&
                          x->keys->state[SIDE_BUSINESS] == GZ_OK;
    *out = may_keep ? opened_row_find(f->head.fingerprint) : NULL;
    if (*out != NULL) return GZ_OK;
    *out = &x->row->opened;
    TRY(open_row(x, f, x->row));
    return may_keep ? opened_row_keep(x->out->loan_id, f->head.fingerprint, *out) : GZ_OK;
}

static bool is_wanted(const struct voucher_query *q, const char *kind)
{
    if (q->is_contract_alone)
        return strcmp(kind, "loan.contract") == 0 || strcmp(kind, "case.ledger") == 0 ||
               strcmp(kind, CORRECTION_KIND) == 0;
    for (size_t i = 0; i < COUNT_OF(kinds); i++)
        if (strcmp(kind, kinds[i]) == 0) return true;
    return false;
}

/* A customer makes these records himself, so they must not use up the limit and stop his suit. No
 * calculation reads them. */
static bool is_made_by_customers(const char *kind)
{
    return strcmp(kind, "consent.grant") == 0 || strcmp(kind, "consent.withdrawal") == 0 ||
           strcmp(kind, "operation.step") == 0 || strcmp(kind, KEPT_KIND) == 0;
}

static enum gz_err take(void *ctx, const struct loan_record_row *f)
{
    struct issuing *x = ctx;
    if (x->alone_id != 0 && f->head.matter_id != x->alone_id) return GZ_OK;
    x->seq++;
    if (strcmp(f->head.kind, LOAN_TALLY_KIND) == 0) return GZ_OK;
    x->has_source |= bytes_eq(x->q->source, f->source);
    if (!x->q->every_kind && !is_wanted(x->q, f->head.kind)) return GZ_OK;
    if (x->q->until_seq != 0 && x->seq > x->q->until_seq) return GZ_OK;
    if (!is_made_by_customers(f->head.kind) && x->rows++ == VOUCHER_RECORDS_MAX &&
        !x->q->is_unlimited)
        return refuse(x, GZ_LIMIT, too_many_records);
    const bool is_unpublished =
        x->q->until_seq == 0 && (!f->head.has_index || f->head.index >= x->out->log_size);
    x->out->unpublished += is_unpublished;
    if (is_unpublished && !x->q->with_unpublished) return GZ_OK;
    const struct opened_row *opened = NULL;
    const enum gz_err        e = find_or_open_row(x, f, &opened);
    if (e == GZ_ERASED) return refuse(x, e, "该笔贷款的内容已依法销毁，无法再生成");
    if (e == GZ_CORRUPT)
        return refuse(x, e, "一条记录无法读取或与其哈希值不符：请运维人员对账，定位该记录");
    TRY(e);
    struct issued_row row = opened->row;
    struct record     correction = {0};
    if (f->has_corrections) TRY(find_newest_correction(x->db, f->head.id, &correction));
    row.found = f;
    row.corrected_by = bytes_str(correction.uuid);
    row.seq = x->seq;
    row.is_unpublished = is_unpublished;
    if (opened->has_note) TRY(note_number(x, opened->note, &row.note));
    return x->visit(x->ctx, &row);
}

/* A seq from before the loan's matters were joined counts within the matter that is named. */
static enum gz_err find_loan(struct issuing *x)
{
    const struct voucher_query *q = x->q;
    struct joined_loan          loan;
    struct matter               head;
    int64_t                     id;
    TRY(q->by_contract ? loan_number_search(x->bank, x->db, q->source, q->value, &id)
                       : search_matter(x->db, q->value, &id));
    TRY(joined_matter_get(x->db, id, &loan));
    TRY(matter_get_id(x->db, loan.id, &head));
    if (q->until_seq != 0 && q->until_seq < loan.joined_size) x->alone_id = id;
    memcpy(x->out->matter, head.handle, sizeof head.handle);
    x->out->loan_id = loan.id;
    return GZ_OK;
}

enum gz_err issue_voucher(const struct bank *bank, struct db *db, const struct voucher_query *q,
                          voucher_visitor visit, void *ctx, struct voucher_summary *out,
                          const char **why)
{
    struct log_status log = {0};
    struct issuing    x = {
           .bank = bank, .db = db, .q = q, .visit = visit, .ctx = ctx, .out = out, .why = why};

    DEFER(key_gate_leave) struct key_gate     *gate = key_gate_enter(bank->gate);
    DEFER(matter_keys_fini) struct matter_keys keys = {0}; /* wiped before the gate is left */
    DEFER(row_free) struct row                *row = calloc(1, sizeof *row);
    if (row == NULL) return GZ_MEMORY;
    x.keys = &keys;
    x.row = row;
    if (q->until_seq == 0) log_service_status(bank->log, &log);
    *out = (struct voucher_summary){.log_size = log.published_size};
    *why = "";
    TRY(find_loan(&x));
    TRY(loan_records_visit(db, out->loan_id, q->kinds, take, &x));
    return q->by_contract && q->source.n > 0 && !x.has_source ? GZ_MISSING : GZ_OK;
}
