#include "app/litigation/lists/choose_hearing_attendee.h"

#include <stdio.h>
#include <string.h>

#include "app/litigation/lists/todo_assignee.h"
#include "app/loan/loan_access_scope.h"
#include "host/json_path.h"
#include "host/json_type_conversions.h"
#include "store/evidence/audit.h"

struct attendee_choice_collector {
    struct loan_branch lent_by;
    struct bytes       bank_name;
    struct buf        *choices;
};

bool is_plaintiff_agent_in_suit(const json_t *suit, const char *person)
{
    JSON_EACH(agent, json_path_get(suit, "plaintiff/agents"))
        if (json_member_is(agent, "name", person)) return true;
    return false;
}

static enum gz_err add_agent_choice(const char *name, struct buf *choices)
{
    struct attendee_choice c = {0};
    if (name[0] == 0 || strlen(name) > ATTENDEE_NAME_MAX) return GZ_OK;
    (void)snprintf(c.attendee.person, sizeof c.attendee.person, "%s", name);
    (void)snprintf(c.label, sizeof c.label, "%s（代理人）", c.attendee.person);
    return buf_add(choices, (struct bytes){(const uint8_t *)&c, sizeof c});
}

/* Adds the account as a possible attendee if it is eligible. An agent who is also a staff member is
 * listed only once, with the account. */
static enum gz_err add_colleague_choice(void *search, const struct account *a)
{
    const struct attendee_choice_collector *s = search;
    struct attendee_choice                 *all = (void *)s->choices->p;
    struct attendee_choice                  c = {.attendee.account = a->id};
    const struct permission_request         colleague_permit =
        account_build_permission_request(a, ACT_SUIT_LIST);
    const struct bytes unit = permission_requester_unit(&colleague_permit);
    if (!account_may_take_todo("hearing", &s->lent_by, a, s->bank_name)) return GZ_OK;
    (void)snprintf(c.attendee.person, sizeof c.attendee.person, "%s", a->person);
    (void)snprintf(c.label, sizeof c.label, "%s（%.*s）", a->person, (int)unit.n, unit.p);
    for (size_t i = 0; i < s->choices->n / sizeof c; i++) {
        if (all[i].attendee.account == 0 && strcmp(all[i].attendee.person, a->person) == 0) {
            all[i].attendee.account = a->id;
            return GZ_OK;
        }
        if (strcmp(all[i].label, c.label) == 0)
            (void)snprintf(c.label, sizeof c.label, "%s（账号 %s）", a->person, a->name);
    }
    return buf_add(s->choices, (struct bytes){(const uint8_t *)&c, sizeof c});
}

enum gz_err hearing_attendee_choices_read(const struct litigation_context *l,
                                          const struct permission_request *who,
                                          const struct hearing *h, const json_t *suit,
                                          struct buf *out)
{
    struct attendee_choice_collector s = {.bank_name = who->head_branch, .choices = out};
    JSON_EACH(agent, json_path_get(suit, "plaintiff/agents"))
        TRY(add_agent_choice(json_member_str(agent, "name"), out));
    TRY(loan_branch_of(l->bank, l->db, h->loan_id, &s.lent_by));
    return account_list_staff(l->db, add_colleague_choice, &s);
}

enum gz_err hearing_attendee_store_choice(struct db *db, const struct account *by,
                                          const struct hearing *h, struct hearing_goer attendee,
                                          struct time now)
{
    DEFER(buf_fini) struct buf detail = {0};
    const char                *suit = h->suit;
    char                       day[DATE_TEXT_SIZE];
    attendee.chosen_for = h->slot.on;
    TRY(buf_add_all(&detail, suit, " ", date_encode(h->slot.on, day), " ",
                    attendee.person[0] == 0 ? "-" : attendee.person));
    DB_BEGIN(db);
    TRY(hearing_goer_put(db, h->loan_id, suit, &attendee));
    TRY(audit_add(db, &(struct audit){.at_ms = time_to_ms(now),
                                      .action = BYTES_LIT("hearing_goer_chosen"),
                                      .matter = bytes_str(h->loan),
                                      .who = bytes_str(by->name),
                                      .detail = buf_bytes(&detail)}));
    return db_commit(db);
}
