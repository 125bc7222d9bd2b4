#include "api/court/case_defendants_page.h"

#include "app/court/desk/mainland_domicile_check.h"
#include "app/court/desk/defendant_related_tasks.h"
#include "app/court/party/party_litigation_agent.h"
#include "app/court/party/defendant_appeal.h"
#include "app/court/party/defendant_document_sharing.h"
#include "app/court/receive_plaintiff_responses.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

/* --- the page about one case's defendants ----------------------------------------------------- */

static json_t *document_visibility_to_codefendants_json(const struct submitted_document *p)
{
    const struct default_document_sharing advice = default_sharing_of_document(p);
    return json_pack("{s:b, s:b, s:s*}", "is_allowed", advice.sharing != SHARING_NEVER, "is_shared",
                     p->machine_state.is_sent ? p->is_shared : advice.sharing == SHARING_BY_DEFAULT,
                     "note", advice.why);
}

static json_t *defendant_document_json(const struct case_with_defendants *c,
                                       const struct submitted_document   *p)
{
    static const char *const rulings[] = {
        [PARTY_UNRULED] = "open", [PARTY_GRANTED] = "granted", [PARTY_REFUSED] = "refused"};
    const struct defendant_document *step = &p->machine_state;
    return JSON_OBJECT_OF(
        PUT("number", step->number), PUT("kind", defendant_document_kind_name(step->kind)),
        PUT("title", submitted_document_title(p)), PUT("text", p->content.text),
        PUT("by", p->submitted_by), PUT("came_on", step->received_on),
        PUT("is_on_paper", p->is_hard_copy), PUT("is_late", step->is_late),
        PUT("is_sent", step->is_sent), PUT("is_after_answer", step->is_after_answer),
        PUT_IF(defendant_document_awaits_forwarding(step), "forward_by",
               submitted_document_forward_deadline(p)),
        PUT_IF(step->kind == PARTY_PAPER_REQUEST, "ruling", rulings[step->ruling]),
        PUT_IF_ANY("reason", p->reason), PUT("label", submitted_document_labelled_title(p)),
        PUT_IF(c->defendants_n > 1, "sharing", document_visibility_to_codefendants_json(p)));
}

static json_t *defendant_agent_json(const struct case_with_defendants *c,
                                    const struct party_agent          *a)
{
    json_t *agent = party_agent_json(a, c->decoded.today);
    (void)json_object_update_new(agent,
                                 json_pack("{s:s, s:b}", "number", a->id_number, "is_own_entry",
                                           strcmp(a->appointed_by, c->desk.user.name) == 0));
    return agent;
}

static json_t *defendant_contact_json(const struct defence_contact *c)
{
    return json_pack("{s:s, s:s, s:s, s:s}", "address", c->address, "receiver", c->receiver,
                     "phone", c->phone, "employer", c->employer);
}

/* Returns the defendant's addresses for service: the one that the plaintiff filed and the one that
 * the defendant confirmed. */
static json_t *service_addresses_json(const struct case_with_defendants *c,
                                      const struct case_defendant       *d)
{
    const struct filed_suit_defendant_view suit = case_data_for_defence_form(c, d->position);
    const struct submitted_document       *own = defendant_newest_address_confirmation(d);
    json_t                                *service =
        json_pack("{s:o, s:O*, s:o*}", "filed", filed_suit_defendant_contact_json(&suit),
                  "electronic", json_object_get(d->participant->elements, "electronic_service"),
                  "confirmed", own == NULL ? NULL : defendant_contact_json(&own->content.contact));
    json_member_set(service, "clause", filed_suit_service_address_clause(&suit));
    return service;
}

static json_t *defendant_json(const struct case_with_defendants *c, const struct case_defendant *d)
{
    json_t *papers = json_array(), *agents = json_array(), *online_consents = json_array();
    for (size_t i = 0; i < d->papers_n; i++) {
        json_t                             *paper = defendant_document_json(c, &d->papers[i]);
        const struct defendant_document_ref key = {d->position, d->papers[i].machine_state.number};
        json_t                             *response =
            plaintiff_response_json(plaintiff_response_find(&c->decoded.filing, key));
        if (response != NULL) (void)json_object_set_new(paper, "response", response);
        (void)json_array_append_new(papers, paper);
    }
    for (size_t i = 0; i < d->agents_n; i++)
        (void)json_array_append_new(agents, defendant_agent_json(c, &d->agents[i]));
    for (enum online_litigation_step s = 0; s < ONLINE_STEPS; s++)
        (void)json_array_append_new(
            online_consents,
            json_pack("{s:s, s:s, s:s, s:b}", "step", online_litigation_step_code(s), "label",
                      online_litigation_step_label(s), "way",
                      online_litigation_consent_code(d->machine.online_consents[s]), "has_begun",
                      d->machine.has_begun[s]));
    json_t *party = JSON_OBJECT_OF(
        PUT("place", json_integer(d->position)), PUT("name", d->name),
        PUT("label", d->participant->label), PUT("number", d->id_number),
        PUT("is_closed", (bool)(d->machine.state == DEFENDANT_CLOSED)),
        PUT("takes_appeal", (bool)(defendant_appeal_refusal_reason(c, d, FORM_BY_STAFF) == NULL)),
        PUT("takes_agents", (bool)(case_is_pending_or_appealable(c) &&
                                   court_case_has_party(&c->decoded.status.progress, d->position))),
        PUT_IF(d->is_served, "served_on", json_of_date_unless_unset(d->service_status.served_on)),
        PUT_IF_ANY("answer_by", json_of_date_unless_unset(d->machine.answer_by)),
        PUT_IF_ANY("proof_by", json_of_date_unless_unset(d->machine.evidence_by)),
        PUT("papers", papers), PUT("agents", agents), PUT("ways", online_consents),
        PUT("service", service_addresses_json(c, d)));
    return domicile_add_to_party_json(&c->decoded, d->position, party);
}

/* Adds a disputed issue to the choices in the form with which a clerk records what a defendant's
 * document contests. */
static void add_disputed_issue_to_clerk_form(const struct disputed_issue *issue,
                                             json_t *defence_rows_json, json_t *evidence_items)
{
    if (issue->kind == ISSUE_EVIDENCE_ITEM)
        (void)json_array_append_new(
            evidence_items, json_pack("{s:i, s:s}", "number", issue->number, "name", issue->name));
    for (size_t i = 0; i < issue->rows_n; i++) {
        const struct answerable_complaint_row *row = &defence_rows[issue->rows[i]];
        (void)json_array_append_new(defence_rows_json,
                                    json_pack("{s:s, s:s}", "row", row->key, "what", row->label));
    }
}

enum gz_err defendants_page_build_json(const struct case_dispute *c, json_t **out)
{
    DEFER(json_unref) json_t *page = NULL, *parties = json_array();
    DEFER(json_unref) json_t *rows = json_array(), *items = json_array();
    TRY(case_page_header_json(&c->court_case, &page));
    for (size_t i = 0; i < c->court_case.defendants_n; i++)
        TRY(json_append(parties, defendant_json(&c->court_case, &c->court_case.defendants[i])));
    for (size_t i = 0; i < c->issues_n; i++)
        add_disputed_issue_to_clerk_form(&c->issues[i], rows, items);
    json_t *members =
        json_pack("{s:O, s:O, s:O}", "parties", parties, "rows", rows, "items", items);
    if (json_object_update_new(page, members) != 0) return GZ_MEMORY;
    *out = json_incref(page);
    return GZ_OK;
}

/* --- the clerk's list of documents to serve or forward ---------------------------------------- */

/* The two lists, complaints to serve and documents to forward, each get `group_max` rows, so that a
 * long list cannot crowd out the other. */
enum gz_err documents_to_serve_or_forward_json(const struct court_staff_context *d,
                                               size_t group_max, json_t **out)
{
    DEFER(json_unref) json_t *papers = NULL, *services = NULL;
    TRY(defendant_tasks_list(d, TASK_LIST_DOCUMENTS, group_max, &papers));
    TRY(defendant_tasks_list(d, TASK_LIST_SERVICES, group_max, &services));
    return json_assign_or_fail_if_null(
        out, json_pack("{s:O, s:O}", "papers", papers, "services", services));
}
