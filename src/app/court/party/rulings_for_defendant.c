#include "app/court/party/rulings_for_defendant.h"

#include "app/court_ruling_json.h"
#include "host/json_object_builder.h"

/* --- finding a defendant's challenge to the court's jurisdiction ------------------------------ */

static const struct submitted_document *find_jurisdiction_challenge_document(
    const struct case_defendant *d)
{
    for (size_t i = 0; d != NULL && i < d->papers_n; i++)
        if (d->papers[i].machine_state.kind == PARTY_PAPER_CHALLENGE) return &d->papers[i];
    return NULL;
}

/* A challenge of jurisdiction is no longer pending if it was forwarded and its docket entry was
 * later cancelled. */
bool case_jurisdiction_challenge_find(const struct case_with_defendants *c, int party_position,
                                      struct case_jurisdiction_challenge *out)
{
    const struct court_case_progress *progress = &c->decoded.status.progress;
    const struct submitted_document  *paper =
        find_jurisdiction_challenge_document(case_defendant_at_position(c, party_position));
    const struct docket_entry *entry = NULL;
    DOCKET_EACH(e, &progress->docket)
        if (e->code == DOCKET_JURISDICTION_OBJECTION &&
            jurisdiction_challenge_from_entry(e).party_number == party_position)
            entry = e;
    if (entry == NULL && paper == NULL) return false;
    const struct jurisdiction_challenge challenge =
        entry != NULL
            ? jurisdiction_challenge_from_entry(entry)
            : (struct jurisdiction_challenge){party_position, paper->machine_state.received_on,
                                              paper->received_at, true};
    *out = (struct case_jurisdiction_challenge){
        challenge, paper, jurisdiction_challenge_find_outcome(&progress->docket, challenge),
        (entry != NULL || !paper->machine_state.is_sent) &&
            jurisdiction_challenge_awaits_ruling(progress, challenge)};
    return true;
}

const char *party_jurisdiction_challenge_state(const struct case_with_defendants *c,
                                               const struct case_defendant       *d)
{
    struct case_jurisdiction_challenge challenge;
    if (!case_jurisdiction_challenge_find(c, d->position, &challenge)) return NULL;
    if (challenge.closing_entry == NULL) return challenge.is_pending ? "pending" : "closed";
    if (challenge.closing_entry->code == DOCKET_JURISDICTION_WITHDRAWN) return "withdrawn";
    if (ruling_status_for_party(&c->decoded.status.progress, challenge.closing_entry, d->position)
            .is_visible_to_party)
        return "ruled";
    const bool is_open = d->machine.state != DEFENDANT_CLOSED;
    return is_open && challenge.closing_entry->code != DOCKET_TRANSFERRED ? "pending" : "closed";
}

/* --- listing the rulings that a defendant may read -------------------------------------------- */

/* If the docket entry announces the decision on a request of the defendant at `party_position`,
 * returns the number of that request's document. Otherwise returns 0. */
static int64_t number_of_request_decided_by_entry(const struct case_with_defendants *c,
                                                  const struct docket_entry *e, int party_position)
{
    if (e->code != DOCKET_NOTICE || e->party != party_position) return 0;
    return defendant_document_ref_decode(docket_entry_stored_json(c->decoded.status.stored, e))
        .document_number;
}

const struct docket_entry *find_decision_on_defendant_request(const struct case_with_defendants *c,
                                                              int     party_position,
                                                              int64_t document_number)
{
    const struct docket_entry *found = NULL;
    DOCKET_EACH(e, &c->decoded.status.progress.docket)
        if (number_of_request_decided_by_entry(c, e, party_position) == document_number) found = e;
    return found;
}

bool entry_has_ruling_pdf_for_party(const struct case_with_defendants *c,
                                    const struct case_defendant *d, const struct docket_entry *e)
{
    const struct court_case_progress *progress = &c->decoded.status.progress;
    const int64_t request = number_of_request_decided_by_entry(c, e, d->position);
    if (e->file_hash[0] == 0) return false;
    if (request != 0) return e == find_decision_on_defendant_request(c, d->position, request);
    DOCKET_EACH(ruling, &progress->docket) {
        const struct party_ruling_status r = ruling_status_for_party(progress, ruling, d->position);
        if (r.is_visible_to_party && r.pdf_hash == e->file_hash) return true;
    }
    return false;
}

static json_t *defendant_ruling_json(const struct case_with_defendants *c,
                                     const struct party_ruling_status  *r)
{
    const bool has_text = r->kind == RULING_DISMISSAL || r->kind >= RULING_REMAND;
    json_t    *ruling = court_ruling_to_json(&c->decoded.status.progress, r);
    json_member_set(ruling, "sm3", bytes_str(r->pdf_hash));
    json_member_set(ruling, "text", bytes_str(has_text ? r->entry->text : ""));
    return ruling;
}

/* Describes the judge's decision on a defendant's request. No deadline runs from such a decision,
 * so the defendant's page shows it at once. */
static json_t *decision_on_defendant_request_json(const struct submitted_document *p,
                                                  const struct docket_entry       *notice)
{
    return JSON_OBJECT_OF(
        PUT("kind", "request"), PUT("title", submitted_document_title(p)),
        PUT("result", p->machine_state.ruling == PARTY_GRANTED ? "granted" : "refused"),
        PUT_IF(p->reason[0] != 0, "text", p->reason),
        PUT_IF(notice != NULL, "served_on", notice->on),
        PUT_IF(notice != NULL && notice->file_hash[0] != 0, "sm3", notice->file_hash),
        PUT("is_appealed", (bool)false), PUT("is_moved", (bool)false));
}

/* Inserts the ruling into a list that is sorted by date of service, newest first, and takes
 * ownership of it. Among rulings of one day, the last one inserted comes first. */
static void insert_ruling_by_service_date(json_t *list, json_t *ruling)
{
    const char *day = json_member_str(ruling, "served_on");
    size_t      at = 0;
    while (at < json_array_size(list) &&
           strcmp(json_member_str(json_array_get(list, at), "served_on"), day) > 0)
        at++;
    (void)json_array_insert_new(list, at, ruling);
}

json_t *rulings_for_defendant_json(const struct case_with_defendants *c,
                                   const struct case_defendant       *d)
{
    const struct court_case_progress *progress = &c->decoded.status.progress;
    json_t                           *list = json_array();
    for (const struct submitted_document *p = d->papers; p < d->papers + d->papers_n; p++)
        if (p->machine_state.ruling != PARTY_UNRULED)
            insert_ruling_by_service_date(
                list, decision_on_defendant_request_json(
                          p, find_decision_on_defendant_request(c, d->position,
                                                                p->machine_state.number)));
    DOCKET_EACH(e, &progress->docket) {
        const struct party_ruling_status r = ruling_status_for_party(progress, e, d->position);
        if (r.is_visible_to_party)
            insert_ruling_by_service_date(list, defendant_ruling_json(c, &r));
    }
    return list;
}
