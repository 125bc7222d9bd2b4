#include "app/loan/loan_facts_from_records.h"

#include <stdlib.h>
#include <string.h>

#include "app/loan/issue_voucher.h"
#include "app/loan/conflicting_borrowers.h"
#include "app/loan/imported_twin.h"
#include "app/loan/ledger_conflict.h"
#include "app/record/correction_target.h"
#include "base/wiped_buf.h"
#include "core/base64.h"
#include "litigation/lenient_text_compare.h"
#include "litigation/loan/loan_record_fields.h"
#include "litigation/loan/loan_remainder.h"

/* One decrypted record in a linked list. A single allocation holds this struct, the record's fields
 * and then their texts. */
struct loan_record_node {
    struct loan_record_node *next;
    size_t                   size;
    struct voucher_record    record;
    struct voucher_field     fields[];
};

struct loan_record_list_builder {
    struct loan_record_node **tail;
    size_t                    n;
};

void loan_facts_fini(struct loan_facts *f)
{
    for (struct loan_record_node *r = f->list, *next; r != NULL; r = next) {
        next = r->next;
        explicit_bzero(r, r->size);
        free(r);
    }
    free((void *)(uintptr_t)f->rows.records);
    free(f->remainder);
    free(f->served_complaints.all);
    wiped_buf_fini(&f->basis_text);
    *f = (struct loan_facts){0};
}

enum gz_err loan_facts_set_remainder(struct loan_facts *f, const struct loan_remainder *r)
{
    if (r == NULL) return GZ_OK;
    if (f->remainder == NULL) f->remainder = malloc(sizeof *r);
    if (f->remainder == NULL) return GZ_MEMORY;
    *f->remainder = *r;
    return GZ_OK;
}

static struct bytes copy_text_and_advance(struct bytes text, uint8_t **at)
{
    const struct bytes kept = {*at, text.n};
    if (text.n > 0) memcpy(*at, text.p, text.n);
    *at += text.n;
    return kept;
}

static size_t loan_record_node_size(const struct issued_row *row, struct bytes fingerprint)
{
    size_t size = sizeof(struct loan_record_node) + row->values_n * sizeof(struct voucher_field);
    size += 3 * ENTRY_ID_SIZE + strlen(row->found->head.kind) + row->kind_label.n + fingerprint.n +
            row->found->source.n + row->found->event_number.n + row->corrected_name.n +
            row->corrected_label.n;
    for (size_t i = 0; i < row->values_n; i++)
        size += row->values[i].name.n + row->values[i].label.n + row->values[i].text.n;
    return size;
}

static enum gz_err append_loan_record_node(void *ctx, const struct issued_row *row)
{
    struct loan_record_list_builder *x = ctx;
    const struct record             *r = &row->found->head;
    char                             fingerprint[2 * HASH_SIZE] = {0};
    base64_encode(BASE64_URL_BARE, BYTES_OF(r->fingerprint.b), fingerprint);
    const size_t             size = loan_record_node_size(row, bytes_str(fingerprint));
    struct loan_record_node *kept = calloc(1, size);
    if (kept == NULL) return GZ_MEMORY;
    uint8_t *at = (uint8_t *)&kept->fields[row->values_n];
    kept->size = size;
    kept->record =
        (struct voucher_record){.id = copy_text_and_advance(bytes_str(r->uuid), &at),
                                .kind = copy_text_and_advance(bytes_str(r->kind), &at),
                                .kind_label = copy_text_and_advance(row->kind_label, &at),
                                .fingerprint = copy_text_and_advance(bytes_str(fingerprint), &at),
                                .corrects = copy_text_and_advance(row->corrects, &at),
                                .corrected_by = copy_text_and_advance(row->corrected_by, &at),
                                .corrected_name = copy_text_and_advance(row->corrected_name, &at),
                                .corrected_label = copy_text_and_advance(row->corrected_label, &at),
                                .source = copy_text_and_advance(row->found->source, &at),
                                .event = copy_text_and_advance(row->found->event_number, &at),
                                .is_unpublished = row->is_unpublished,
                                .seq = row->seq,
                                .matter_id = r->matter_id,
                                .entry_seq = r->seq,
                                .received_ms = r->received_ms,
                                .index = r->index,
                                .note = row->note,
                                .fields_n = row->values_n,
                                .fields = kept->fields};
    for (size_t i = 0; i < row->values_n; i++)
        kept->fields[i] =
            (struct voucher_field){.name = copy_text_and_advance(row->values[i].name, &at),
                                   .label = copy_text_and_advance(row->values[i].label, &at),
                                   .text = copy_text_and_advance(row->values[i].text, &at)};
    *x->tail = kept;
    x->tail = &kept->next;
    x->n++;
    return GZ_OK;
}

/* Copies the loan's records from the linked list into the array f->rows.records. */
static enum gz_err build_record_array(struct loan_facts *f, size_t n)
{
    struct voucher_record *records = calloc(n + 1, sizeof *records);
    if (records == NULL) return GZ_MEMORY;
    f->rows.records = records;
    for (const struct loan_record_node *r = f->list; r != NULL; r = r->next)
        records[f->rows.records_n++] = r->record;
    voucher_join_notes(records, n);
    return imported_twin_mark_all(records, n);
}

/* Gives the last record its place, its note, and its link from the record that it corrects. */
static void link_planned_record(struct voucher_record *records, struct voucher_record *last)
{
    const bool         is_renumbering = bytes_eq(last->corrected_name, BYTES_LIT("note_no"));
    const struct bytes number =
        voucher_recorded(last, is_renumbering ? BYTES_LIT("value") : BYTES_LIT("note_no"));
    uint64_t newest_note = 0;
    last->seq = last->entry_seq = last == records ? 1 : last[-1].seq + 1;
    for (struct voucher_record *r = records; r < last; r++) {
        if (bytes_eq(r->id, last->corrects)) r->corrected_by = last->id;
        if (r->note > newest_note) newest_note = r->note;
        if (number.n > 0 && last->note == 0 &&
            id_numbers_match(voucher_recorded(r, BYTES_LIT("note_no")), number))
            last->note = r->note;
    }
    if (number.n > 0 && last->note == 0) last->note = newest_note + 1;
}

enum gz_err loan_facts_append_planned(struct loan_facts *f, const struct voucher_record *planned,
                                      size_t n)
{
    struct voucher_record *records =
        realloc((void *)(uintptr_t)f->rows.records, (f->rows.records_n + n + 1) * sizeof *records);
    if (records == NULL) return GZ_MEMORY;
    f->rows.records = records;
    for (size_t i = 0; i < n; i++) {
        struct voucher_record *last = &records[f->rows.records_n++];
        *last = planned[i];
        last->matter_id = f->matter_id;
        link_planned_record(records, last);
    }
    for (struct voucher_record *r = records; r < records + f->rows.records_n; r++) {
        r->is_unpublished = false;
        r->twin = r->renumbered_by = NULL; /* they led into the old array */
    }
    f->rows.unpublished = 0;
    voucher_join_notes(records, f->rows.records_n);
    TRY(imported_twin_mark_all(records, f->rows.records_n));
    const struct voucher_record *contract = loan_newest_record_of_kind(f, "loan.contract", 0);
    if (contract != NULL) f->source = contract->source;
    return GZ_OK;
}

static enum gz_err read_loan_records(const struct bank *bank, struct db *db,
                                     const struct voucher_query *q, struct loan_facts *out,
                                     const char **why)
{
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    struct loan_record_list_builder          x = {.tail = &f.list};
    struct voucher_summary                   summary;
    const enum gz_err e = issue_voucher(bank, db, q, append_loan_record_node, &x, &summary, why);
    if (e == GZ_MISSING) *why = LOAN_IS_MISSING;
    TRY(e);
    TRY(build_record_array(&f, x.n));
    memcpy(f.matter, summary.matter, sizeof f.matter);
    f.matter_id = summary.loan_id;
    const struct voucher_record *contract = loan_newest_record_of_kind(&f, "loan.contract", 0);
    if (contract != NULL) f.source = contract->source;
    f.rows.organisation = bank->organisation;
    f.rows.origin = bank->origin;
    f.rows.log_size = summary.log_size;
    f.rows.unpublished = summary.unpublished;
    *out = f;
    f = (struct loan_facts){0};
    return GZ_OK;
}

enum gz_err loan_facts_read(const struct bank *bank, struct db *db, bool by_contract,
                            struct bytes contract_no_or_handle, struct loan_facts *out,
                            const char **why)
{
    const struct voucher_query q = {
        .by_contract = by_contract, .value = contract_no_or_handle, .every_kind = true};
    return read_loan_records(bank, db, &q, out, why);
}

enum gz_err loan_facts_read_with_unpublished_records(const struct bank *bank, struct db *db,
                                                     bool               by_contract,
                                                     struct bytes       contract_no_or_handle,
                                                     struct loan_facts *out, const char **why)
{
    const struct voucher_query q = {.by_contract = by_contract,
                                    .value = contract_no_or_handle,
                                    .every_kind = true,
                                    .with_unpublished = true};
    return read_loan_records(bank, db, &q, out, why);
}

enum gz_err loan_facts_read_without_size_limit(const struct bank *bank, struct db *db,
                                               struct bytes loan_handle, struct loan_facts *out)
{
    const struct voucher_query q = {
        .value = loan_handle, .every_kind = true, .until_seq = UINT64_MAX, .is_unlimited = true};
    const char *why;
    return read_loan_records(bank, db, &q, out, &why);
}

enum gz_err loan_facts_read_up_to_record(const struct bank *bank, struct db *db,
                                         struct bytes loan_handle, uint64_t last_record_seq,
                                         struct loan_facts *out)
{
    const struct voucher_query q = {
        .value = loan_handle, .every_kind = true, .until_seq = last_record_seq};
    const char *why;
    assert(last_record_seq > 0);
    return read_loan_records(bank, db, &q, out, &why);
}

enum gz_err loan_facts_read_contract(const struct bank *bank, struct db *db, bool by_contract,
                                     struct bytes contract_no_or_handle, struct loan_facts *out)
{
    const struct voucher_query q = {.by_contract = by_contract,
                                    .value = contract_no_or_handle,
                                    .until_seq = UINT64_MAX,
                                    .is_contract_alone = true};
    const char                *why;
    return read_loan_records(bank, db, &q, out, &why);
}

enum gz_err loan_facts_read_searchable_records(const struct bank *bank, struct db *db,
                                               struct bytes handle, struct loan_facts *out)
{
    static const char *const   kinds[] = {"loan.contract", "loan.party",    "loan.drawdown",
                                          LEDGER_KIND,     CORRECTION_KIND, NULL};
    const struct voucher_query q = {
        .value = handle, .every_kind = true, .until_seq = UINT64_MAX, .kinds = kinds};
    const char *why;
    return read_loan_records(bank, db, &q, out, &why);
}

enum gz_err loan_facts_read_for_calculation(const struct bank *bank, struct db *db,
                                            struct bytes loan_handle, struct loan_facts *out)
{
    const char *kinds[LOAN_KINDS + 2] = {[LOAN_KINDS] = LEDGER_KIND}, *why;
    for (size_t i = 0; i < LOAN_KINDS; i++) kinds[i] = loan_kinds[i].name;
    const struct voucher_query q = {
        .value = loan_handle, .every_kind = true, .until_seq = UINT64_MAX, .kinds = kinds};
    return read_loan_records(bank, db, &q, out, &why);
}

enum gz_err loan_facts_read_party_records(const struct bank *bank, struct db *db,
                                          struct bytes loan_handle, struct loan_facts *out)
{
    static const char *const kinds[] = {"loan.party", "loan.contract", LEDGER_KIND, CORRECTION_KIND,
                                        NULL};
    const struct voucher_query q = {.value = loan_handle, .every_kind = true, .kinds = kinds};
    const char                *why;
    return read_loan_records(bank, db, &q, out, &why);
}

const struct voucher_record *loan_newest_record_of_kind(const struct loan_facts *f,
                                                        const char *kind, uint64_t loan_note_id)
{
    if (strcmp(kind, "loan.contract") != 0) return voucher_find(&f->rows, kind, loan_note_id);
    for (size_t i = f->rows.records_n; i-- > 0;) {
        const struct voucher_record *r = &f->rows.records[i];
        if (record_is_current_and_of_kind(f, r, kind) && !record_names_conflicting_borrower(f, r))
            return r;
    }
    return NULL;
}

const struct voucher_record *loan_contract_or_ledger(const struct loan_facts *f)
{
    const struct voucher_record *contract = loan_newest_record_of_kind(f, "loan.contract", 0);
    return contract != NULL ? contract : loan_newest_record_of_kind(f, LEDGER_KIND, 0);
}

const struct voucher_record *loan_first_contract(const struct loan_facts *f)
{
    DEFER(ledger_conflict_fini) struct ledger_conflict conflict = ledger_conflict_find(f);
    const struct voucher_record                       *first = NULL;
    int64_t                                            first_day = 0;
    for (size_t i = 0; i < f->rows.records_n; i++) {
        const struct voucher_record *r = &f->rows.records[i];
        int64_t                      day = 0;
        if (!record_is_current_and_of_kind(f, r, "loan.contract")) continue;
        if (ledger_conflict_excludes(&conflict, r)) continue;
        if (!loan_field_decode(LOAN_OCCURRED_AT, loan_field_value(f, r, "occurred_at"), &day))
            day = INT64_MAX;
        if (first != NULL && day >= first_day) continue;
        first = r;
        first_day = day;
    }
    return first;
}

/* --- reading field values with corrections applied -------------------------------------------- */

/* The two records that hold the same facts about the borrower: the contract record, and the
 * borrower's party record. */
enum { OF_CONTRACT, OF_PARTY };
static const char *const twin_fields[][2] = {{"borrower.name", "name"},
                                             {"borrower.id_number", "id_number"},
                                             {"borrower.credit_code", "credit_code"},
                                             {"borrower.phone", "phone"}};
static const char *const twin_kinds[] = {"loan.contract", "loan.party"};

static bool did_contract_and_party_originally_agree(
    const struct voucher_record *const contract_and_party[2], const char *const *field_names)
{
    return bytes_eq(
        voucher_recorded(contract_and_party[OF_CONTRACT], bytes_str(field_names[OF_CONTRACT])),
        voucher_recorded(contract_and_party[OF_PARTY], bytes_str(field_names[OF_PARTY])));
}

/* Whether the party record describes the contract's borrower: the role, the original name and the
 * original identity number all match. The role is compared because a guarantor's record may carry
 * the borrower's name and number by mistake. */
static bool is_party_the_contract_borrower(const struct loan_facts           *f,
                                           const struct voucher_record *const contract_and_party[2])
{
    return bytes_eq(voucher_value(&f->rows, contract_and_party[OF_CONTRACT], "borrower.kind").text,
                    voucher_value(&f->rows, contract_and_party[OF_PARTY], "role").text) &&
           did_contract_and_party_originally_agree(contract_and_party, twin_fields[0]) &&
           did_contract_and_party_originally_agree(contract_and_party, twin_fields[1]);
}

/* Given the loan's contract, finds the borrower's party record, or vice versa. The given record is
 * contract_and_party[known_index], and the result goes into the other element. Only a record that
 * was corrected, and that originally agreed in `field_names`, is found. Returns false if there is
 * none. */
static bool pair_contract_with_borrower_party_record(
    const struct loan_facts *f, const char *const *field_names, size_t known_index,
    const struct voucher_record *contract_and_party[2])
{
    for (size_t i = f->rows.records_n; i-- > 0;) {
        const struct voucher_record *r = contract_and_party[1 - known_index] = &f->rows.records[i];
        if (r->corrected_by.n > 0 &&
            record_is_current_and_of_kind(f, r, twin_kinds[1 - known_index]) &&
            is_party_the_contract_borrower(f, contract_and_party) &&
            (did_contract_and_party_originally_agree(contract_and_party, field_names) ||
             voucher_recorded(contract_and_party[known_index], bytes_str(field_names[known_index]))
                     .n == 0))
            return true;
    }
    return false;
}

/* The borrower's data is in both the contract and the borrower's party record. Given either record
 * as `r`, returns the other record if its corrections also apply to *field, or else NULL. On
 * success *field becomes the field's name in the returned record. */
static const struct voucher_record *find_other_record_holding_borrower_field(
    const struct loan_facts *f, const struct voucher_record *r, const char **field)
{
    const size_t side = bytes_eq(r->kind, BYTES_LIT("loan.party")) ? OF_PARTY : OF_CONTRACT;
    const struct voucher_record *pair[2] = {r, r};
    if (!bytes_eq(r->kind, bytes_str(twin_kinds[side]))) return NULL;
    for (size_t i = 0; i < COUNT_OF(twin_fields); i++) {
        if (strcmp(*field, twin_fields[i][side]) != 0 ||
            !pair_contract_with_borrower_party_record(f, twin_fields[i], side, pair))
            continue;
        *field = twin_fields[i][1 - side];
        return pair[1 - side];
    }
    return NULL;
}

struct voucher_text loan_field_value_and_its_correction(const struct loan_facts     *f,
                                                        const struct voucher_record *r,
                                                        const char                  *field)
{
    const struct voucher_text    own = voucher_value(&f->rows, r, field);
    const struct voucher_record *twin =
        r == NULL ? NULL : find_other_record_holding_borrower_field(f, r, &field);
    const struct voucher_text other = voucher_value(&f->rows, twin, field);
    return other.by != NULL && (own.by == NULL || own.by->seq < other.by->seq) ? other : own;
}

struct bytes loan_field_value(const struct loan_facts *f, const struct voucher_record *r,
                              const char *field)
{
    return loan_field_value_and_its_correction(f, r, field).text;
}

static bool any_correction_of_field_passes_test(const struct loan_facts     *f,
                                                const struct voucher_record *r, const char *field,
                                                loan_value_test test, const void *ctx)
{
    for (size_t i = 0; r != NULL && i < f->rows.records_n; i++) {
        const struct voucher_record *c = &f->rows.records[i];
        if (bytes_eq(c->corrects, r->id) &&
            voucher_is_same_field(c->corrected_name, bytes_str(field)) &&
            test(ctx, voucher_recorded(c, BYTES_LIT("value"))))
            return true;
    }
    return false;
}

bool loan_corrected_field_ever_passed_test(const struct loan_facts     *f,
                                           const struct voucher_record *r, const char *field,
                                           loan_value_test test, const void *ctx)
{
    const struct voucher_text now = loan_field_value_and_its_correction(f, r, field);
    if (now.by == NULL) return false;
    if ((now.original.n > 0 && test(ctx, now.original)) ||
        any_correction_of_field_passes_test(f, r, field, test, ctx))
        return true;
    const struct voucher_record *twin = find_other_record_holding_borrower_field(f, r, &field);
    return any_correction_of_field_passes_test(f, twin, field, test, ctx);
}

bool record_is_current_and_of_kind(const struct loan_facts *f, const struct voucher_record *r,
                                   const char *kind)
{
    return bytes_eq(r->kind, bytes_str(kind)) && !voucher_is_replaced(&f->rows, r);
}
