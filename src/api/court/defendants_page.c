#include "api/court/defendants_page.h"

#include "api/court/case_list.h"
#include "app/court/party/party_agent.h"
#include "app/court/party/party_work.h"
#include "host/json_member.h"
#include "host/json_ref.h"
#include "litigation/working_day.h"
#include "store/court/party_rows.h"

enum { SERVICE_DAYS = 5 }; /* LAW 民事诉讼法#128 */

static json_t *optional_day(struct date day)
{
    return day.year == 0 ? NULL : open_case_day(day);
}

/* By the two counters a page can tell whether an act that it sent on closing has arrived. */
static enum gz_err write_head(const struct party_case *c, json_t **out)
{
    int64_t changes = 0;
    TRY(party_state_changes(c->desk.db, c->suit.id, &changes));
    TRY(open_case_head(&c->open, out));
    json_t *counters = json_pack("{s:I, s:I}", "version", (json_int_t)c->suit.version, "changes",
                                 (json_int_t)changes);
    return json_object_update_new(*out, counters) == 0 ? GZ_OK : GZ_MEMORY;
}

/* --- one case --------------------------------------------------------------------------------- */

static json_t *paper_json(const struct submitted_paper *p)
{
    static const char *const rulings[] = {
        [PARTY_UNRULED] = "open", [PARTY_GRANTED] = "granted", [PARTY_REFUSED] = "refused"};
    const struct party_paper *step = &p->step;
    return json_pack("{s:I, s:s, s:o, s:s, s:s, s:o, s:b, s:b, s:b, s:o*, s:s*, s:s*}", "number",
                     (json_int_t)step->number, "kind", party_paper_kind_name(step->kind), "title",
                     submitted_paper_title(p), "text", p->content.text, "by", p->by, "came_on",
                     open_case_day(step->came_on), "is_on_paper", p->is_on_paper, "is_late",
                     step->is_late, "is_after_answer", step->is_after_answer, "forward_by",
                     step->is_sent ? NULL : open_case_day(submitted_paper_forward_by(p)), "ruling",
                     step->kind == PARTY_PAPER_REQUEST ? rulings[step->ruling] : NULL, "reason",
                     p->reason);
}

static json_t *agent_json(const struct party_case *c, const struct party_agent *a)
{
    json_t *agent = party_agent_json(a, c->open.today);
    (void)json_object_update_new(agent, json_pack("{s:s, s:b}", "number", a->number, "is_own_entry",
                                                  strcmp(a->appointed_by, c->desk.who.name) == 0));
    return agent;
}

static json_t *defendant_json(const struct party_case *c, const struct case_defendant *d)
{
    json_t *papers = json_array(), *agents = json_array(), *ways = json_array();
    for (size_t i = 0; i < d->papers_n; i++)
        (void)json_array_append_new(papers, paper_json(&d->papers[i]));
    for (size_t i = 0; i < d->agents_n; i++)
        (void)json_array_append_new(agents, agent_json(c, &d->agents[i]));
    for (enum online_step s = 0; s < ONLINE_STEPS; s++)
        (void)json_array_append_new(
            ways, json_pack("{s:s, s:s, s:s, s:b}", "step", online_step_name(s), "label",
                            online_step_label(s), "way", online_way_name(d->step.ways[s]),
                            "has_begun", d->step.has_begun[s]));
    return json_pack("{s:i, s:s, s:s, s:b, s:o*, s:o*, s:o*, s:o, s:o, s:o}", "place", d->place,
                     "name", d->name, "number", d->number, "is_closed",
                     d->step.state == DEFENDANT_CLOSED, "served_on",
                     d->is_served ? optional_day(d->standing.served_on) : NULL, "answer_by",
                     optional_day(d->step.answer_by), "proof_by", optional_day(d->step.proof_by),
                     "papers", papers, "agents", agents, "ways", ways);
}

/* Adds what the clerk chooses from when he enters a paper. */
static void add_choices(const struct issue *issue, json_t *rows, json_t *items)
{
    const json_t *row;
    size_t        i;
    if (issue->kind == ISSUE_ITEM)
        (void)json_array_append_new(items, json_pack("{s:i, s:s}", "number", issue->number, "name",
                                                     json_member_str(issue->claim, "name")));
    json_array_foreach(json_object_get(issue->claim, "rows"), i, row)
        (void)json_array_append_new(rows,
                                    json_pack("{s:s, s:s}", "row", json_member_str(row, "row"),
                                              "what", json_member_str(row, "what")));
}

enum gz_err defendants_page(const struct contest *c, json_t **out)
{
    DEFER(json_unref) json_t *page = NULL, *parties = json_array();
    DEFER(json_unref) json_t *rows = json_array(), *items = json_array();
    TRY(write_head(&c->of, &page));
    for (size_t i = 0; i < c->of.defendants_n; i++)
        if (json_array_append_new(parties, defendant_json(&c->of, &c->of.defendants[i])) != 0)
            return GZ_MEMORY;
    for (size_t i = 0; i < c->issues_n; i++) add_choices(&c->issues[i], rows, items);
    json_t *members =
        json_pack("{s:O, s:O, s:O}", "parties", parties, "rows", rows, "items", items);
    if (json_object_update_new(page, members) != 0) return GZ_MEMORY;
    *out = json_incref(page);
    return GZ_OK;
}

/* --- the clerk's list ------------------------------------------------------------------------- */

/* The period runs from the registration, or from the day on which the defendant was joined. */
static json_t *service_deadline_json(const struct party_work *w)
{
    const struct docket       *docket = &w->of->open.course.docket;
    const struct docket_entry *start = docket_last(docket, DOCKET_BIT(JOINED), w->defendant->place);
    DOCKET_EACH(e, docket)
        if (start == NULL && e->code == DOCKET_ACCEPTED) start = e;
    if (start == NULL) return NULL;
    return open_case_day(working_day_after(case_entry_day(start), SERVICE_DAYS).date);
}

static json_t *work_json(const struct party_work *w)
{
    if (w->kind == WORK_SERVE)
        return json_pack("{s:s, s:s, s:o*}", "act", "serve", "title",
                         w->defendant->step.ways[ONLINE_SERVICE] == ONLINE_ON
                             ? "起诉状副本（被告同意电子送达）"
                             : "起诉状副本",
                         "on", service_deadline_json(w));
    if (w->kind == WORK_ALLOW_AGENT)
        return json_pack("{s:s, s:s+}", "act", "allow", "title", "委托诉讼代理人：",
                         w->agent->name);
    return json_pack("{s:s, s:o, s:o, s:I}", "act", "forward", "title",
                     submitted_paper_title(w->paper), "on",
                     open_case_day(submitted_paper_forward_by(w->paper)), "paper",
                     (json_int_t)w->paper->step.number);
}

static enum gz_err add_work(void *rows, const struct party_work *w)
{
    DEFER(json_unref) json_t *row = NULL;
    TRY(write_head(w->of, &row));
    int failed = json_object_update_new(row, work_json(w));
    failed |= json_object_update_new(
        row, json_pack("{s:i, s:s}", "place", w->defendant->place, "name", w->defendant->name));
    return failed == 0 && json_array_append(rows, row) == 0 ? GZ_OK : GZ_MEMORY;
}

/* The groups are cut separately, so that many unserved complaints hide no paper. */
enum gz_err defendants_forward_list(const struct court_desk *d, json_t **out)
{
    DEFER(json_unref) json_t *papers = json_array(), *services = json_array();
    TRY(party_work_of_court(d, STEP_BIT(WORK_FORWARD) | STEP_BIT(WORK_ALLOW_AGENT), add_work,
                            papers));
    TRY(party_work_of_court(d, STEP_BIT(WORK_SERVE), add_work, services));
    *out = json_pack("{s:o, s:o}", "papers", case_list_group(papers), "services",
                     case_list_group(services));
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}
