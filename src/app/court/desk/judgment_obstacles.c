#include "app/court/desk/judgment_obstacles.h"

#include "app/court/party/rulings_for_defendant.h"
#include "host/json_object_builder.h"

struct judgment_obstacle_input_builder {
    struct judgment_obstacle_input facts;
    struct memory_pool             pool;
};

static void judgment_obstacle_input_builder_fini(struct judgment_obstacle_input_builder *g)
{
    pool_fini(&g->pool);
}

static void add_undecided_request(struct judgment_obstacle_input_builder *g, int position,
                                  const char *request_label)
{
    const struct undecided_request request = {position, request_label};
    POOL_APPEND(&g->pool, g->facts.requests, &request);
}

static enum gz_err add_undecided_plaintiff_request(void *ctx, const struct filing_row *f)
{
    static const char *const kinds[][2] = {{"amendment", "申请变更诉讼请求"},
                                           {"withdrawal", "申请撤诉"},
                                           {"settlement", "申请制作调解书"}};
    for (size_t i = 0; i < COUNT_OF(kinds); i++)
        if (f->state == COURT_RECEIVED && strcmp(f->kind, kinds[i][0]) == 0)
            add_undecided_request(ctx, 0, kinds[i][1]);
    return GZ_OK;
}

static void add_undecided_defendant_requests(struct judgment_obstacle_input_builder *g,
                                             const struct case_with_defendants      *c,
                                             const struct case_defendant            *d)
{
    const struct docket               *docket = &c->decoded.status.progress.docket;
    struct case_jurisdiction_challenge challenge;
    if (d->machine.state == DEFENDANT_CLOSED) return;
    if (docket_find_last_entry(docket, DOCKET_BIT(JURISDICTION_OBJECTION), d->position) == NULL &&
        case_jurisdiction_challenge_find(c, d->position, &challenge) && challenge.is_pending)
        add_undecided_request(g, d->position, "提出管辖权异议");
    for (const struct submitted_document *p = d->papers; p < d->papers + d->papers_n; p++)
        if (p->machine_state.kind == PARTY_PAPER_REQUEST &&
            p->machine_state.ruling == PARTY_UNRULED)
            add_undecided_request(g, d->position,
                                  party_request_kind_label(p->content.request_kind));
}

static bool has_unforwarded_defence(const struct case_defendant *d)
{
    for (size_t i = 0; i < d->papers_n; i++) {
        const struct defendant_document *p = &d->papers[i].machine_state;
        if (!p->is_sent && (p->kind == PARTY_PAPER_ANSWER || p->kind == PARTY_PAPER_EVIDENCE ||
                            p->kind == PARTY_PAPER_DISPUTE))
            return true;
    }
    return false;
}

enum gz_err judgment_obstacles_find(const struct case_with_defendants     *c,
                                    struct inputs_missing_for_award_amount gaps,
                                    struct judgment_obstacles             *out)
{
    const struct court_case_progress *progress = &c->decoded.status.progress;
    DEFER(judgment_obstacle_input_builder_fini) struct judgment_obstacle_input_builder g = {
        .facts = {.progress = progress, .now = c->desk.now, .missing_inputs = gaps}};
    struct trial_party *parties =
        pool_alloc(&g.pool, (c->decoded.filing.parties.n + 1) * sizeof *parties);
    if (parties == NULL) return GZ_MEMORY;
    g.facts.parties = parties;
    POOL_EACH(party, c->decoded.filing.parties) parties[party->position - 1].name = party->label;
    TRY(filing_row_list_follow_ups(c->desk.db, c->suit.id, add_undecided_plaintiff_request, &g));
    for (const struct case_defendant *d = c->defendants; d < c->defendants + c->defendants_n; d++) {
        parties[d->position - 1].has_answered = defendant_newest_answer(d) != NULL;
        parties[d->position - 1].has_unforwarded_paper = has_unforwarded_defence(d);
        add_undecided_defendant_requests(&g, c, d);
    }
    TRY(pool_check_for_failed_allocation(&g.pool));
    return judgment_obstacles_collect(&g.facts, out);
}

json_t *judgment_obstacles_json(const struct judgment_obstacles *obstacles)
{
    json_t *list = json_array();
    POOL_EACH(o, *obstacles)
        (void)json_array_append_new(
            list,
            JSON_OBJECT_OF(PUT("code", judgment_obstacle_name(o->kind)),
                           PUT_IF(o->party_number > 0, "party", json_integer(o->party_number)),
                           PUT("is_warning", o->is_warning), PUT("text", o->text),
                           PUT_IF(o->is_caveat, "is_caveat", json_true())));
    return list;
}
