#include "app/litigation/lists/reassign_suits.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/audit_note.h"
#include "app/litigation/settings/bank_particulars.h"
#include "app/litigation/settings_shelf.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/litigation/todo_assignment.h"
#include "store/litigation/hearing_goer.h"
#include "store/litigation/loan_change_feed.h"
#include "store/litigation/suit_handover.h"

/* --- finding who can take over suits ---------------------------------------------------------- */

static enum gz_err collect_new_officer_candidate(void *accounts, const struct account *a)
{
    if (a->is_disabled || !account_role_allows(a, ACT_SUIT_DRAFT)) return GZ_OK;
    return buf_add(accounts, (struct bytes){(const uint8_t *)a, sizeof *a});
}

static int compare_accounts_by_person(const void *a, const void *b)
{
    return strcmp(((const struct account *)a)->person, ((const struct account *)b)->person);
}

enum gz_err new_officer_candidates_read(struct db *db, struct bytes bank_name,
                                        struct new_officer_candidates *out)
{
    out->bank_name = bank_name;
    TRY(account_list_staff(db, collect_new_officer_candidate, &out->accounts));
    if (out->accounts.n > 0)
        qsort(out->accounts.p, out->accounts.n / sizeof(struct account), sizeof(struct account),
              compare_accounts_by_person);
    return GZ_OK;
}

void new_officer_candidates_fini(struct new_officer_candidates *s)
{
    wiped_buf_fini(&s->accounts);
}

struct new_officer_label {
    char text[ACCOUNT_PERSON_MAX + ACCOUNT_BRANCH_MAX + ACCOUNT_NAME_MAX + sizeof "（，）"];
};

/* Returns the label under which the form offers a person as the new officer. People with the same
 * name, who are adjacent in the sorted list, also get their login name. */
static struct new_officer_label make_new_officer_label(const struct new_officer_candidates *s,
                                                       size_t                               index)
{
    const struct account *all = (const void *)s->accounts.p, *a = &all[index];
    const bool            has_namesake =
        (index > 0 && compare_accounts_by_person(a, a - 1) == 0) ||
        (index + 1 < s->accounts.n / sizeof *all && compare_accounts_by_person(a, a + 1) == 0);
    struct new_officer_label        label;
    const struct permission_request permit = account_build_permission_request(a, ACT_SUIT_DRAFT);
    const struct bytes              unit = permission_requester_unit(&permit);
    (void)snprintf(label.text, sizeof label.text, "%s（%.*s%s%s）", a->person, (int)unit.n,
                   (const char *)unit.p, has_namesake ? "，" : "", has_namesake ? a->name : "");
    return label;
}

static bool can_take_over_suits(const struct account *a, struct assigned_suits suits,
                                struct bytes bank_name)
{
    bool gets_any = false;
    for (size_t i = 0; i < suits.n; i++) {
        if (!account_may_handle_suit(&suits.all[i], a, bank_name)) return false;
        gets_any |= suits.all[i].officer != a->id;
    }
    return gets_any;
}

json_t *eligible_new_officer_labels(const struct new_officer_candidates *s,
                                    struct assigned_suits                suits)
{
    const struct account *all = (const void *)s->accounts.p;
    json_t               *options = json_array();
    for (size_t i = 0; i < s->accounts.n / sizeof *all; i++)
        if (can_take_over_suits(&all[i], suits, s->bank_name))
            json_array_append_new(options, json_string(make_new_officer_label(s, i).text));
    return options;
}

const struct account *new_officer_candidates_find_by_label(const struct new_officer_candidates *s,
                                                           const char *label)
{
    const struct account *all = (const void *)s->accounts.p;
    for (size_t i = 0; i < s->accounts.n / sizeof *all; i++)
        if (strcmp(make_new_officer_label(s, i).text, label) == 0) return &all[i];
    return NULL;
}

/* --- handing suits over ----------------------------------------------------------------------- */

static enum gz_err reassign_suit(const struct suit_reassignment *h, const struct assigned_suit *s,
                                 uint64_t *hearings)
{
    const struct suit_handover row = {.suit_id = s->id,
                                      .from_account = s->officer,
                                      .to_account = h->to->id,
                                      .by_account = h->by->id,
                                      .at_ms = time_to_ms(h->now),
                                      .reason = h->reason};
    audit_note_set_suit_for_next_loan(bytes_str(s->reference));
    audit_note_loan(s->matter_id);
    TRY(suit_handover_add(h->db, &row));
    TRY(loan_mark_changed(h->db, s->matter_id));
    TRY(todo_assignments_revert_to_suit_officer(h->db, s->loan_id, s->officer));
    const enum gz_err e = hearing_attendee_replace(h->db, s->loan_id, s->reference, s->officer,
                                                   h->to->id, date_in_beijing(h->now));
    *hearings += e == GZ_OK;
    return e == GZ_MISSING ? GZ_OK : e;
}

/* Tells if the settings of the suits, which have one officer, name him. Earlier versions count too,
 * because the court has their papers. */
static enum gz_err warn_of_former_agent(const struct suit_reassignment *h,
                                        struct assigned_suits suits, struct buf *out)
{
    DEFER(json_unref) json_t *branches = json_object();
    const size_t              newest = settings_version_number(settings_shelf_now(h->settings));
    struct account            former;
    const char               *name;
    json_t                   *scope;
    if (h->settings == NULL || suits.all->officer == h->to->id) return GZ_OK;
    TRY(account_get_by_id(h->db, suits.all->officer, &former));
    for (size_t i = 0; i < suits.n; i++) {
        const struct loan_branch *b = &suits.all[i].lent_by;
        char                      key[sizeof b->lender + sizeof b->sub_branch];
        (void)snprintf(key, sizeof key, "%s%s", b->lender, b->sub_branch);
        TRY(json_put(branches, key,
                     json_pack("{s:s, s:s}", "lender", b->lender, "sub_branch", b->sub_branch)));
    }
    for (size_t version = newest + 1; version-- > 0;)
        json_object_foreach(branches, name, scope) {
            const json_t *row = settings_find_matching_row(
                settings_at_version(h->settings, version), "branches", scope);
            if (!bank_particulars_name_person(row, former.person)) continue;
            return buf_add_all(
                out, former.person,
                version == newest ? "仍是代理人或法院文书的收件人：如需更换，请复核人修改诉讼设置，"
                                    "并书面告知法院。"
                                  : "曾是代理人或法院文书的收件人：请核对是否已将更换告知法院。");
        }
    return GZ_OK;
}

enum gz_err suits_reassign(const struct suit_reassignment *h, struct assigned_suits suits,
                           struct buf *result_text, struct buf *why)
{
    uint64_t handed = 0, hearings = 0;
    for (size_t i = 0; i < suits.n; i++) {
        const struct assigned_suit *s = &suits.all[i];
        int64_t                     officer;
        TRY(suit_officer_get(h->db, s->id, &officer));
        if (officer != s->officer)
            return refuse_all(why, GZ_CONFLICT, "案件 ", s->reference,
                              " 的经办人刚刚变更，本次未移交：请刷新页面");
        if (officer == h->to->id) continue;
        TRY(reassign_suit(h, s, &hearings));
        handed++;
    }
    TRY(buf_addf(result_text, "%llu 件案件已移交给%s。", (unsigned long long)handed,
                 h->to->person));
    if (hearings > 0)
        TRY(buf_addf(result_text, "其中 %llu 场庭审改由其出庭，请核对开庭安排和授权委托书。",
                     (unsigned long long)hearings));
    for (size_t first = 0, end = 1; end <= suits.n; end++) {
        if (end < suits.n && suits.all[end].officer == suits.all[first].officer) continue;
        TRY(warn_of_former_agent(h, (struct assigned_suits){suits.all + first, end - first},
                                 result_text));
        first = end;
    }
    return GZ_OK;
}
