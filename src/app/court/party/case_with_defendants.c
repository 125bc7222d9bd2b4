#include "app/court/party/case_with_defendants.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/court/filing/filing_review_checklist.h"
#include "app/court/court_chain_records.h"
#include "app/court/party/defendant_appeal.h"
#include "base/wiped_buf.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"
#include "litigation/json_value_parsers.h"
#include "litigation/jurisdiction_ruling.h"
#include "store/court/defendant_case_data.h"
#include "store/evidence/audit.h"

enum { BINDING_SIZE = 160 };

static struct bytes format_case_encryption_context(const struct case_with_defendants *c,
                                                   const char *purpose, int party_position,
                                                   char out[BINDING_SIZE])
{
    (void)snprintf(out, BINDING_SIZE, "%s/%d/%s", c->suit.receipt_id, party_position, purpose);
    return bytes_str(out);
}

enum gz_err case_encrypt_party_json(const struct case_with_defendants *c, const char *purpose,
                                    int party_position, const json_t *value, struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    char                             binding[BINDING_SIZE];
    if (value == NULL) return GZ_MEMORY;
    TRY(json_add_text(value, &text));
    return vault_seal(&c->filer.encryption_key,
                      format_case_encryption_context(c, purpose, party_position, binding),
                      buf_bytes(&text), out);
}

enum gz_err case_decrypt_party_json(const struct case_with_defendants *c, const char *purpose,
                                    int party_position, struct bytes ciphertext, json_t **out)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    char                             binding[BINDING_SIZE];
    TRY(vault_unseal(&c->filer.encryption_key,
                     format_case_encryption_context(c, purpose, party_position, binding),
                     ciphertext, &text));
    *out = json_parse(buf_bytes(&text));
    return *out == NULL ? GZ_CORRUPT : GZ_OK;
}

enum gz_err case_store_defendant_document(const struct case_with_defendants *c, int party_position,
                                          const struct submitted_document *p, int64_t removed_ms)
{
    DEFER(buf_fini) struct buf sealed = {0};
    TRY(case_encrypt_party_json(c, "paper", party_position, p->stored, &sealed));
    const struct defendant_document_row row = {.document = p->machine_state,
                                               .upload_id = p->file.id,
                                               .received_ms = time_to_ms(p->received_at),
                                               .sent_ms = time_to_ms(p->sent_at),
                                               .removed_ms = removed_ms,
                                               .encrypted_data = buf_bytes(&sealed)};
    return defendant_document_put(c->desk.db,
                                  (struct defendant_row_key){c->suit.id, party_position}, &row);
}

struct defendant_load_context {
    const struct case_with_defendants *party_case;
    struct case_defendant             *defendant;
    bool                               is_higher_court; /* the user works at the higher court */
};

/* Whether the higher court may see a defendant's document. It sees those forwarded to the
 * plaintiff, and also his confirmation of address, which is never forwarded but which both courts
 * need. */
static bool is_visible_to_higher_court(const struct defendant_document *p)
{
    return p->is_sent || p->kind == PARTY_PAPER_ADDRESS;
}

static enum gz_err load_defendant_document(void *ctx, const struct defendant_document_row *row,
                                           const struct upload *file)
{
    const struct defendant_load_context *l = ctx;
    struct case_defendant               *d = l->defendant;
    struct submitted_document            p = {.machine_state = row->document,
                                              .received_at = court_time_of_ms(row->received_ms),
                                              .sent_at = court_time_of_ms(row->sent_ms),
                                              .file = *file};
    d->files_size += p.file.size;
    d->machine.last_document_no = p.machine_state.number;
    if (p.machine_state.kind == PARTY_PAPER_EVIDENCE)
        (void)snprintf(p.exhibit, sizeof p.exhibit, "%s证据%d", d->numbered_label, ++d->exhibits_n);
    if (row->removed_ms != 0 ||
        (l->is_higher_court && !is_visible_to_higher_court(&p.machine_state)))
        return GZ_OK;
    if (d->papers_n == PARTY_PAPERS_MAX) return GZ_CORRUPT;
    struct submitted_document *grown = realloc(d->papers, (d->papers_n + 1) * sizeof *grown);
    if (grown == NULL) return GZ_MEMORY;
    d->papers = grown;
    TRY(case_decrypt_party_json(l->party_case, "paper", d->position, row->encrypted_data,
                                &p.stored));
    p.machine_state.sm3 = p.file.sm3;
    p.content = submitted_document_content_decode(json_object_get(p.stored, "content"));
    p.is_hard_copy = json_member_bool(p.stored, "is_on_paper");
    p.is_by_general_agent = json_member_bool(p.stored, "is_by_general_agent");
    p.is_shared = json_member_bool(p.stored, "is_shared");
    p.deposit_id = json_member_int(p.stored, "kept_id");
    p.is_certificate = json_member_bool(p.stored, "is_certificate");
    p.submitted_by = json_member_str(p.stored, "by");
    p.receipt = json_member_str(p.stored, "receipt");
    p.reason = json_member_str(p.stored, "reason");
    (void)snprintf(p.receipt_id, sizeof p.receipt_id, "%s",
                   json_member_str(p.stored, "receipt_id"));
    (void)snprintf(p.exhibit_id, sizeof p.exhibit_id, "%s",
                   json_member_str(p.stored, "exhibit_id"));
    d->papers[d->papers_n++] = p;
    d->machine.documents[d->machine.documents_n++] = p.machine_state;
    return GZ_OK;
}

static enum gz_err decrypt_and_add_agent(void *ctx, int64_t id, bool is_approved,
                                         struct bytes ciphertext)
{
    const struct defendant_load_context *l = ctx;
    struct case_defendant               *d = l->defendant;
    if (d->agents_n == PARTY_AGENTS_MAX) return GZ_CORRUPT;
    struct party_agent *a = &d->agents[d->agents_n++];
    TRY(case_decrypt_party_json(l->party_case, "agent", d->position, ciphertext, &a->stored));
    a->id = id;
    a->state = is_approved ? AGENT_ACTIVE : AGENT_PENDING;
    a->powers = json_member_is(a->stored, "powers", "special") ? AGENT_SPECIAL : AGENT_GENERAL;
    a->name = json_member_str(a->stored, "name");
    a->id_number = json_member_str(a->stored, "number");
    a->relation = json_member_str(a->stored, "relation");
    a->appointed_by = json_member_str(a->stored, "appointed_by");
    return date_decode(json_member_bytes(a->stored, "until"), &a->until);
}

static struct date later_day(struct date a, struct date b)
{
    return a.year == 0 || (b.year != 0 && date_to_days(b) > date_to_days(a)) ? b : a;
}

/* Recomputes which answers and challenges are late. The deadline can change after a document has
 * arrived, for example when the clerk enters the domicile. */
static void mark_late_answers(struct case_defendant *d)
{
    for (size_t i = 0; i < d->papers_n; i++) {
        struct defendant_document *p = &d->papers[i].machine_state;
        if (p->kind != PARTY_PAPER_ANSWER && p->kind != PARTY_PAPER_CHALLENGE) continue;
        p->is_late = date_to_days(p->received_on) > date_to_days(d->machine.answer_by);
        d->machine.documents[i].is_late = p->is_late;
    }
}

/* If the defendant has an appeal that awaits the judge, recomputes whether it was late, since the
 * deadline may have changed after it arrived. Also sets his bit in the case's `waiting_appeals`. */
static void recompute_whether_appeal_is_late(struct case_with_defendants *c,
                                             struct case_defendant       *d)
{
    const struct submitted_document *waiting = defendant_appeal_awaiting_judge(c, d);
    if (waiting == NULL) return;
    const struct date last = appeal_right_of(&c->decoded.status.progress, d->position).last_day;
    const size_t      i = (size_t)(waiting - d->papers);
    d->papers[i].machine_state.is_late = d->machine.documents[i].is_late =
        date_to_days(waiting->machine_state.received_on) > date_to_days(last);
    c->decoded.waiting_appeals |= UINT64_C(1) << d->position;
}

/* Reads from the docket whether the defendant was served, his deadlines and his state. His deadline
 * for evidence is extended if it falls on a holiday. If the judge has granted him a later deadline,
 * that one applies. */
static void update_defendant_from_docket(const struct case_with_defendants *c,
                                         struct case_defendant             *d)
{
    const struct court_case_progress                 *progress = &c->decoded.status.progress;
    const struct participant_numbers_of_one_defendant places = {UINT64_C(1) << d->position,
                                                                c->defendants_n};
    struct date                                       proof_by = {0};
    d->is_served = defendant_case_status_on_day(progress, places, c->decoded.today,
                                                &d->service_status) == GZ_OK;
    DOCKET_EACH(e, &progress->docket)
        if (e->code == DOCKET_PROOF_DUE && (e->party == 0 || e->party == d->position))
            proof_by = e->until;
    if (proof_by.year != 0 && input_date_is_in_accepted_years(proof_by))
        proof_by = first_working_day_on_or_after(proof_by).date;
    d->machine.evidence_by = later_day(d->machine.evidence_by, proof_by);
    if (d->is_served) {
        d->machine.answer_by = d->service_status.answer_by.date;
        mark_late_answers(d);
        d->machine.state =
            defendant_newest_answer(d) != NULL ? DEFENDANT_ANSWERED : DEFENDANT_SERVED;
    }
    if (progress->state > COURT_ACCEPTED || progress->decision != NULL ||
        !court_case_has_party(progress, d->position) ||
        case_was_moved_to_off_platform_court(&progress->docket))
        d->machine.state = DEFENDANT_CLOSED;
}

static enum gz_err load_defendant(struct case_with_defendants *c, struct case_defendant *d)
{
    const struct defendant_row_key key = {c->suit.id, d->position};
    struct defendant_load_context  l = {c, d, staff_court_is_appeal_court_for(&c->desk, &c->suit)};
    d->participant = &c->decoded.filing.parties.all[d->position - 1];
    d->name = d->participant->name;
    d->id_number = d->participant->id_number;
    format_party_role_label("被告", (size_t)(d - c->defendants) + 1, c->defendants_n,
                            d->numbered_label, sizeof d->numbered_label);
    const enum gz_err e = defendant_state_get(c->desk.db, key, &d->machine);
    if (e != GZ_MISSING) {
        TRY(e);
        TRY(defendant_document_list(c->desk.db, key, load_defendant_document, &l));
        TRY(defendant_agent_list(c->desk.db, key, decrypt_and_add_agent, &l));
    }
    update_defendant_from_docket(c, d);
    recompute_whether_appeal_is_late(c, d);
    for (size_t i = 0; i < d->papers_n; i++)
        if (document_gives_address_outside_mainland(&d->papers[i]))
            c->decoded.outside_address_ms[d->position] = time_to_ms(d->papers[i].received_at);
    return GZ_OK;
}

void case_set_user_time_and_database(struct case_with_defendants      *c,
                                     const struct court_staff_context *d)
{
    c->desk = *d;
    c->desk.filer = &c->filer;
}

enum gz_err case_with_defendants_load(struct case_with_defendants      *c,
                                      const struct court_staff_context *d, int64_t suit_id)
{
    const struct court_case_progress *progress = &c->decoded.status.progress;
    *c = (struct case_with_defendants){0};
    TRY(filing_row_get_by_id(d->db, suit_id, &c->suit));
    TRY(court_filer_load_by_id(d->court, d->db, c->suit.filer_id, &c->filer));
    case_set_user_time_and_database(c, d);
    TRY(decoded_suit_init(&c->decoded, &c->desk, &c->suit));
    struct filing_rules_court court = {.name = bytes_str(c->suit.court)};
    (void)filing_rules_find_court(court_rules_in_force_on(d->court->rules, c->decoded.today),
                                  court.name, &court);
    (void)snprintf(c->court_name, sizeof c->court_name, "%.*s", (int)court.name.n,
                   (const char *)court.name.p);
    c->defendants = calloc((size_t)progress->participants_n + 1, sizeof *c->defendants);
    if (c->defendants == NULL) return GZ_MEMORY;
    for (int place = 1; place <= progress->participants_n && place <= PARTY_PLACE_MAX; place++)
        if (progress->roles[place - 1] == CASE_DEFENDANT)
            c->defendants[c->defendants_n++].position = place;
    for (size_t i = 0; i < c->defendants_n; i++) TRY(load_defendant(c, &c->defendants[i]));
    return GZ_OK;
}

void case_with_defendants_fini(struct case_with_defendants *c)
{
    for (size_t i = 0; i < c->defendants_n; i++) {
        struct case_defendant *d = &c->defendants[i];
        for (size_t k = 0; k < d->papers_n; k++) json_decref(d->papers[k].stored);
        for (size_t k = 0; k < d->agents_n; k++) json_decref(d->agents[k].stored);
        free(d->papers);
    }
    free(c->defendants);
    decoded_suit_fini(&c->decoded);
    filing_row_fini(&c->suit);
    court_filer_fini(&c->filer);
    *c = (struct case_with_defendants){0};
}

/* The state "concluded" does not prove that a suit has ended: the court's case system sets it as
 * soon as the suit is decided, while an appeal is still possible. Even a confirmation of finality
 * can be premature, for example if a defendant turns out to live abroad. */
bool case_is_pending_or_appealable(const struct case_with_defendants *c)
{
    const struct court_case_progress *progress = &c->decoded.status.progress;
    if (progress->state != COURT_CONCLUDED) return progress->state == COURT_ACCEPTED;
    if (progress->decision == NULL || court_case_is_unappealable(progress)) return false;
    for (size_t i = 0; i < c->defendants_n; i++) {
        const struct appeal_right right = appeal_right_of(progress, c->defendants[i].position);
        if (right.obstacle == NULL &&
            date_to_days(right.last_day) >= date_to_days(c->decoded.today))
            return true;
    }
    return c->decoded.case_status.finality.stage != FINALITY_CONFIRMED;
}

struct case_defendant *case_defendant_at_position(const struct case_with_defendants *c,
                                                  int64_t                            position)
{
    for (size_t i = 0; i < c->defendants_n; i++)
        if (c->defendants[i].position == position) return &c->defendants[i];
    return NULL;
}

const struct submitted_document *defendant_document_by_number(const struct case_defendant *d,
                                                              int64_t                      number)
{
    for (size_t i = 0; i < d->papers_n; i++)
        if (d->papers[i].machine_state.number == number) return &d->papers[i];
    return NULL;
}

static const struct submitted_document *newest_document_of_kind(const struct case_defendant *d,
                                                                enum defendant_document_kind kind)
{
    const struct submitted_document *newest = NULL;
    for (size_t i = 0; i < d->papers_n; i++) {
        const struct submitted_document *p = &d->papers[i];
        if (p->machine_state.kind != kind) continue;
        if (newest == NULL || date_to_days(p->machine_state.received_on) >=
                                  date_to_days(newest->machine_state.received_on))
            newest = p;
    }
    return newest;
}

const struct submitted_document *defendant_newest_answer(const struct case_defendant *d)
{
    return newest_document_of_kind(d, PARTY_PAPER_ANSWER);
}

const struct submitted_document *defendant_newest_address_confirmation(
    const struct case_defendant *d)
{
    return newest_document_of_kind(d, PARTY_PAPER_ADDRESS);
}

struct filed_suit_defendant_view case_data_for_defence_form(const struct case_with_defendants *c,
                                                            int party_position)
{
    return (struct filed_suit_defendant_view){c->decoded.filing.stored, c->court_name,
                                              c->decoded.status.case_number, party_position};
}

enum gz_err case_store_defendant_online_consents(const struct case_with_defendants *c,
                                                 const struct case_defendant *d, const char *action)
{
    const struct account *who = &c->desk.user;
    const bool            is_party = account_role_allows(who, ACT_PARTY_ACT);
    char                  detail[BINDING_SIZE];
    (void)snprintf(detail, sizeof detail, "%s %s party=%d", c->suit.reference, action, d->position);
    TRY(defendant_state_set(c->desk.db, (struct defendant_row_key){c->suit.id, d->position},
                            &d->machine));
    return audit_add(c->desk.db,
                     &(struct audit){.at_ms = time_to_ms(c->desk.now),
                                     .action = bytes_str(is_party ? "party_act" : "court_act"),
                                     .who = bytes_str(who->name),
                                     .detail = bytes_str(detail)});
}

enum gz_err case_page_header_json(const struct case_with_defendants *c, json_t **out)
{
    int64_t changes = 0;
    TRY(count_changes_to_defendants_of_suit(c->desk.db, c->suit.id, &changes));
    TRY(decoded_suit_summary_json(&c->decoded, out));
    json_t *counters = json_pack("{s:I, s:I}", "version", (json_int_t)c->suit.version, "changes",
                                 (json_int_t)changes);
    return json_object_update_new(*out, counters) == 0 ? GZ_OK : GZ_MEMORY;
}
