#include "app/litigation/suit/suit_as_filed.h"

#include <string.h>

#include "app/docket_decoding.h"
#include "app/case_participant_roster.h"
#include "app/litigation/suit/filing_encryption.h"
#include "app/litigation/suit/suit_versions.h"
#include "app/pleaded_declaration.h"
#include "base/beijing.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/json_parse.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/filing_receipt.h"
#include "store/litigation/court_document.h"
#include "store/litigation/kept_status.h"

struct suit_as_filed_reader {
    struct loaded_suit   *suit;
    struct suit_as_filed *as_filed;
    /* The court's status of the suit as owned JSON, which is edited first and decoded at the
     * end. */
    json_t               *status;
};

static void suit_as_filed_reader_fini(struct suit_as_filed_reader *h)
{
    json_decref(h->status);
}

void suit_as_filed_fini(struct suit_as_filed *h)
{
    POOL_EACH(participant_list, h->participant_lists) json_decref(participant_list->stored);
    court_status_fini(&h->status);
    wiped_buf_fini(&h->operative_part);
    pool_fini(&h->pool);
    *h = (struct suit_as_filed){0};
}

static json_t *parse_json_buffer(const struct buf *text)
{
    return json_parse(buf_bytes(text));
}

/* --- merging the court's docket entries ------------------------------------------------------- */

static int64_t docket_entry_time_ms(const json_t *entry)
{
    struct time t;
    return time_decode(json_member_bytes(entry, "at"), &t) == GZ_OK ? time_to_ms(t) : INT64_MIN;
}

/* Inserts the entry in time order, after all entries that are not later. */
static enum gz_err insert_docket_entry_by_time(json_t *docket, json_t *entry)
{
    size_t place = 0;
    while (place < json_array_size(docket) &&
           docket_entry_time_ms(json_array_get(docket, place)) <= docket_entry_time_ms(entry))
        place++;
    return json_array_insert(docket, place, entry) == 0 ? GZ_OK : GZ_MEMORY;
}

/* Adds back the docket entries that the court reported earlier but no longer returns, because the
 * deadlines that those entries set still apply. */
static enum gz_err restore_docket_entries_lost_by_court(struct db *db, int64_t filing_id,
                                                        json_t *status)
{
    DEFER(kept_status_fini) struct kept_status k = {0};
    const enum gz_err                          e = kept_status_get(db, filing_id, &k);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    DEFER(json_unref) json_t *kept = parse_json_buffer(&k.status);
    json_t                   *docket = json_object_get(status, "docket");
    JSON_EACH(entry, json_object_get(kept, "docket"))
        if (!docket_has_entry(docket, entry)) TRY(insert_docket_entry_by_time(docket, entry));
    return kept == NULL || json_object_update_missing(status, kept) == 0 ? GZ_OK : GZ_MEMORY;
}

/* Returns the date of the court's first receipt for the filing, which proves the filing date. A
 * court that had lost the filing may have issued a later receipt. Returns `newest` if no valid
 * receipt is stored. */
static struct date first_court_receipt_date(const struct filing *f, struct date newest)
{
    struct filing_receipt r;
    struct note           note;
    const char           *why;
    if (f->receipt.n == 0 ||
        filing_receipt_decode(buf_bytes(&f->receipt), &note, &r, &why) != GZ_OK)
        return newest;
    return date_in_beijing(r.received_at);
}

static enum gz_err load_initial_filing_status(struct suit_as_filed_reader *h,
                                              const struct filing *f, json_t *status)
{
    if (!json_is_array(json_object_get(status, "docket")) &&
        json_object_set_new(status, "docket", json_array()) != 0)
        return GZ_MEMORY;
    TRY(restore_docket_entries_lost_by_court(h->suit->db, f->id, status));
    json_decref(h->status);
    h->status = json_incref(status);
    return docket_remove_cancelled(status);
}

/* Adds a docket entry for supplementary material that was filed on a court's website. The website
 * issues a receipt for such material, but adds nothing to the suit's docket. */
static enum gz_err add_docket_entry_for_website_supplement(const struct suit_as_filed_reader *h,
                                                           const json_t *status)
{
    if (json_object_get(status, "site") == NULL) return GZ_OK;
    DEFER(json_unref) json_t *entry =
        json_pack("{s:s, s:s}", "code", "received", "at", json_member_str(status, "received_at"));
    return insert_docket_entry_by_time(json_object_get(h->status, "docket"), entry);
}

/* --- reading the parties and claims from a filing --------------------------------------------- */

static struct party_as_filed decode_party(const json_t *stored)
{
    const char *role = json_member_str(stored, "role");
    const bool  is_bank = strcmp(role, "plaintiff") == 0 || strcmp(role, "agent") == 0;
    const enum party_role_as_filed other =
        strcmp(role, "defendant") == 0 ? ON_FILE_DEFENDANT : ON_FILE_OTHER;
    return (struct party_as_filed){is_bank ? ON_FILE_BANK : other, json_member_str(stored, "name"),
                                   json_member_str(stored, "id_number"), ""};
}

enum gz_err suit_as_filed_add_participants(struct suit_as_filed *h, const char *valid_from,
                                           json_t *participants)
{
    DEFER(json_unref) json_t *stored = participants, *dated = json_pack("{s:s}", "at", valid_from);
    const struct docket_entry time = docket_entry_decode(dated);
    struct participant_list_as_filed participant_list = {
        .at_ms = INT64_MIN, .on = time.on, .stored = stored};
    if (time.has_recorded_at) participant_list.at_ms = time_to_ms(time.recorded_at);
    if (stored == NULL || dated == NULL) return GZ_MEMORY;
    JSON_EACH(item, stored) {
        const struct party_as_filed party = decode_party(item);
        POOL_APPEND(&h->pool, participant_list, &party);
    }
    const size_t before = h->participant_lists.n;
    POOL_APPEND(&h->pool, h->participant_lists, &participant_list);
    if (h->participant_lists.n > before) stored = NULL;
    return pool_check_for_failed_allocation(&h->pool);
}

static json_t *defendants_from_website_form(const json_t *application)
{
    json_t *list = json_array();
    JSON_EACH(d, json_object_get(application, "被告")) {
        const char *code = json_member_str(d, "被告信用代码");
        json_array_append_new(list,
                              json_pack("{s:s, s:s, s:s}", "role", "defendant", "name",
                                        json_member_str(d, "被告名称"), "id_number",
                                        code[0] != 0 ? code : json_member_str(d, "被告证件号码")));
    }
    return list;
}

/* Returns an empty list of names. A zeroed identifier_list would instead stand for all names. */
static struct identifier_list empty_name_list(struct memory_pool *pool)
{
    return (struct identifier_list){pool_alloc(pool, sizeof(struct bytes)), 0};
}

static void append_json_string_to_names(struct memory_pool *pool, struct identifier_list *names,
                                        const json_t *name)
{
    if (!json_is_string(name)) return;
    const struct bytes text = bytes_str(pool_copy_string(pool, bytes_str(json_string_value(name))));
    POOL_APPEND(pool, *names, &text);
}

/* Sets the claimed costs. An amendment that states no amounts leaves them unchanged. */
static void load_claimed_costs(struct suit_as_filed *as_filed, const json_t *sums)
{
    const struct bytes costs = json_member_bytes(sums, "costs");
    if (costs.n == 0 && json_object_get(sums, "principal") == NULL) return;
    if (money_decode(costs, &as_filed->costs) != GZ_OK) as_filed->costs = money_of_fen(0);
}

static void load_claimed_total(struct suit_as_filed *as_filed, const json_t *from, const char *key)
{
    const struct money total = json_member_money(from, key);
    if (money_fen(total) > 0) as_filed->claimed = total;
}

/* Reads the claimed loan notes and collateral from the bank's own copy of the filed suit, because
 * the form on a court's website has neither. */
static enum gz_err load_notes_and_collateral_from_bank_copy(const struct suit_as_filed_reader *h)
{
    DEFER(filed_version_fini) struct filed_version filed = {0};
    json_t                                        *suit;
    TRY(suit_versions_open_filed(h->suit, &filed));
    TRY(loaded_suit_get_json(filed.suit, &suit));
    struct suit_as_filed *held = h->as_filed;
    held->loan_note_numbers = empty_name_list(&held->pool);
    held->collateral = empty_name_list(&held->pool);
    JSON_EACH(note, json_object_get(suit, "notes"))
        append_json_string_to_names(&held->pool, &held->loan_note_numbers,
                                    json_object_get(note, "no"));
    JSON_EACH(asset, json_object_get(suit, "collateral"))
        append_json_string_to_names(&held->pool, &held->collateral,
                                    json_object_get(asset, "object"));
    held->declared_notes = pleaded_declaration_list_notes(suit, &held->pool);
    const json_t *result = json_object_get(suit, "result");
    load_claimed_costs(held, result);
    load_claimed_total(held, result, "total");
    return GZ_OK;
}

/* Reads the names of the collateral from the filing's fields "collateral", "collateral.2" and so
 * on. */
static void load_collateral_names_from_filing(struct suit_as_filed *as_filed, json_t *form_fields)
{
    const char *name;
    json_t     *value;
    as_filed->collateral = empty_name_list(&as_filed->pool);
    json_object_foreach(form_fields, name, value)
        if (strcmp(name, "collateral") == 0 ||
            bytes_starts(bytes_str(name), BYTES_LIT("collateral.")))
            append_json_string_to_names(&as_filed->pool, &as_filed->collateral, value);
}

/* Applies a filing's structured data to the suit as the court has it. Each part that the filing
 * contains, such as the parties or the collateral, replaces the earlier one. */
static enum gz_err copy_parties_and_claims_from_filing(const struct suit_as_filed_reader *h,
                                                       const struct filing *f, const json_t *status)
{
    static const char *const members[] = {"application", "subject", "elements", "participants",
                                          "court",       "amount",  NULL};
    DEFER(wiped_buf_fini) struct buf text = {0};
    TRY(filing_decrypt_data(h->suit->bank, h->suit->db, f, &text));
    DEFER(json_unref) json_t *line = json_parse_members(buf_bytes(&text), members);
    const json_t             *application = json_object_get(line, "application");
    const json_t             *subject = json_object_get(line, "subject");
    json_t                   *elements = json_object_get(line, "elements");
    struct suit_as_filed     *held = h->as_filed;

    json_t *participants = application != NULL ? defendants_from_website_form(application)
                                               : json_incref(json_object_get(line, "participants"));
    if (participants != NULL)
        TRY(suit_as_filed_add_participants(held, json_member_str(status, "received_at"),
                                           participants));
    if (held->court == NULL) {
        /* The court named in the status changes when the case is transferred. */
        const struct bytes now = json_member_bytes(status, "court");
        held->court = pool_copy_string(&held->pool,
                                       now.n > 0 ? now : bytes_str(json_member_str(line, "court")));
    }
    load_claimed_costs(held, elements);
    load_claimed_total(held, line, "amount");
    if (subject != NULL) held->loan_note_numbers = empty_name_list(&held->pool);
    JSON_EACH(number, subject)
        append_json_string_to_names(&held->pool, &held->loan_note_numbers, number);
    if (elements != NULL) load_collateral_names_from_filing(held, elements);
    if (elements != NULL)
        held->declared_notes = pleaded_declaration_read(elements).is_made_now
                                   ? held->loan_note_numbers
                                   : (struct identifier_list){0};
    return application == NULL ? GZ_OK : load_notes_and_collateral_from_bank_copy(h);
}

/* Applies a granted amendment of the claim, with effect from the time of the court's approval. The
 * participants get the positions in the list that the court gives them. */
static enum gz_err apply_granted_amendment(const struct suit_as_filed_reader *h,
                                           const struct loaded_filing        *amendment)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    const struct filing             *f = &amendment->row;
    const struct court_status       *status = &amendment->status;
    if (status->progress.state != COURT_ACCEPTED || h->as_filed->participant_lists.n == 0)
        return GZ_OK;
    const char *at = json_member_str(status->stored, "received_at");
    JSON_EACH(entry, json_object_get(status->stored, "docket"))
        if (json_member_is(entry, "code", "accepted")) at = json_member_str(entry, "at");
    TRY(filing_decrypt_data(h->suit->bank, h->suit->db, f, &text));
    DEFER(json_unref) json_t *line = parse_json_buffer(&text);
    const json_t             *amended = json_object_get(line, "participants");
    load_claimed_costs(h->as_filed, json_object_get(line, "elements"));
    load_claimed_total(h->as_filed, line, "amount");
    if (amended == NULL) return GZ_OK;
    return suit_as_filed_add_participants(
        h->as_filed, at,
        case_participants_apply_amendment(suit_as_filed_participants_at(h->as_filed, NULL)->stored,
                                          amended));
}

/* --- updating the suit from each of its filings in turn --------------------------------------- */

/* Applies one filing and the court's status of that filing. The status is parsed afresh instead of
 * taken from the loaded suit's cache, because this module edits the status. */
static enum gz_err update_suit_from_filing_and_court_status(struct suit_as_filed_reader *h,
                                                            const struct filing         *f,
                                                            enum filing_kind             kind)
{
    const bool                is_suit = kind == FILING_OF_SUIT;
    const bool                is_added = kind == FILING_OF_SUPPLEMENT && h->status != NULL;
    DEFER(json_unref) json_t *status = is_suit || is_added ? parse_json_buffer(&f->status) : NULL;
    if (!json_is_object(status)) return GZ_OK;
    TRY(is_suit ? load_initial_filing_status(h, f, status)
                : add_docket_entry_for_website_supplement(h, status));
    return copy_parties_and_claims_from_filing(h, f, status);
}

enum gz_err suit_as_filed_read(struct loaded_suit *s, struct suit_as_filed *out)
{
    DEFER(key_gate_leave) struct key_gate         *gate = key_gate_enter(s->bank->gate);
    DEFER(suit_as_filed_fini) struct suit_as_filed held = {0};
    DEFER(suit_as_filed_reader_fini) struct suit_as_filed_reader h = {s, &held, NULL};
    const struct suit_filings                                   *filings;
    TRY(loaded_suit_get_filings_of_kinds(s, 1u << FILING_OF_AMENDMENT, &filings));
    POOL_EACH(f, *filings)
        TRY(f->kind == FILING_OF_AMENDMENT
                ? apply_granted_amendment(&h, f)
                : update_suit_from_filing_and_court_status(&h, &f->row, f->kind));
    if (h.status == NULL) return GZ_MISSING;
    TRY(court_status_decode(h.status, NULL, &held.status));
    held.reference = pool_copy_string(&held.pool, bytes_str(s->row->reference));
    held.received_on =
        first_court_receipt_date(&filings->first_instance->row, held.status.received_on);
    held.filing_id = filings->first_instance->row.id;
    TRY(pool_check_for_failed_allocation(&held.pool));
    *out = held;
    held = (struct suit_as_filed){0};
    return GZ_OK;
}

enum gz_err suit_as_filed_read_operative_part(struct loaded_suit *s, struct suit_as_filed *h)
{
    DEFER(court_document_fini) struct court_document paper = {0};
    const struct suit_filings                       *filings;
    const struct docket_entry                       *entry =
        case_decisions_read(&h->status.progress.docket).orders.operative_part_entry;
    const char *sm3 = docket_entry_file_hash(entry);
    struct hash digest;
    if (text_from_hex(bytes_str(sm3), digest.b, sizeof digest.b) != GZ_OK) return GZ_OK;
    const enum gz_err e = court_document_get(s->db, h->filing_id, digest, &paper);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    TRY(loaded_suit_get_filings_of_kinds(s, 0, &filings));
    return filing_attachment_decrypt(
        s->bank, s->db, (struct filing_attachment){&filings->first_instance->row, digest},
        buf_bytes(&paper.encrypted_content), &h->operative_part);
}

const struct participant_list_as_filed *suit_as_filed_participants_at(const struct suit_as_filed *h,
                                                                      const struct docket_entry  *e)
{
    static const struct participant_list_as_filed empty = {0};
    if (h->participant_lists.n == 0) return &empty;
    if (e == NULL) return &h->participant_lists.all[h->participant_lists.n - 1];
    const int64_t at_ms = e->has_recorded_at ? time_to_ms(e->recorded_at) : INT64_MIN;
    const struct participant_list_as_filed *last = h->participant_lists.all;
    POOL_EACH(participant_list, h->participant_lists)
        if (participant_list->at_ms <= at_ms) last = participant_list;
    return last;
}

const struct party_as_filed *suit_as_filed_party_of_docket_entry(const struct suit_as_filed *h,
                                                                 const struct docket_entry  *e)
{
    const struct participant_list_as_filed *participant_list = suit_as_filed_participants_at(h, e);
    return e->party < 1 || (size_t)e->party > participant_list->n
               ? NULL
               : &participant_list->all[e->party - 1];
}
