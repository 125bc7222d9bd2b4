/* 收回的钱, 申请执行, 上诉 and 判决 of a decided suit as pages show them (JudgedStage of
 * data/api/pages/bank/judged.json), and what these stages have in common. */
#pragma once
#include "api/page_act.h"
#include "app/litigation/judged/judged_form.h"
#include "app/litigation/deadline/loan_deadlines.h"
#include "store/people/account.h"

struct judged_offer {
    struct judged_suit           suit;
    const struct loan_deadlines *loan;
    const struct account        *who;
    struct db                   *db;
};
/* Appends them to a list, the newest first. */
enum gz_err judged_stages_add(const struct judged_offer *o, json_t *stages);

struct judged_stage {
    json_t *json, *says, *facts, *items, *acts; /* `json` owns the four lists */
    bool    has_state;
};
/* Each fills a stage that has its key, its name and empty lists. A stage without a state is not
 * shown. */
void judged_stage_of_money(const struct judged_offer *o, struct judged_stage *stage);
void judged_stage_of_enforcement(const struct judged_offer *o, struct judged_stage *stage);
void judged_stage_of_appeal(const struct judged_offer *o, struct judged_stage *stage);
void judged_stage_of_judgment(const struct judged_offer *o, struct judged_stage *stage);

/* Neither entered nor in force: the stages of money would only push the judgment out of view. */
bool    judged_is_untouched(const struct judged_offer *o);
/* on: NULL or "", it has no day. */
void    judged_stage_set(struct judged_stage *stage, const char *tone, const char *state,
                         const char *on);
/* words and form are taken over; NULL adds nothing, and is an act without a form. */
void    judged_stage_say(struct judged_stage *stage, json_t *words);
void    judged_stage_fact(struct judged_stage *stage, const char *name, json_t *words);
/* These append to the acts of a stage or an item, if the person may enter. */
void    judged_offer_act(const struct judged_offer *o, json_t *acts, struct page_act act,
                         json_t *form);
void    judged_offer_undo(const struct judged_offer *o, json_t *acts, const char *name,
                          const char *record);
/* "before12,000.00 元after" and "before2026年3月1日after". New references; NULL without a day. */
json_t *judged_yuan_words(const char *before, int64_t amount_fen, const char *after);
json_t *judged_day_words(const char *before, struct date day, const char *after);
/* The person of an account's name. Likewise. */
json_t *judged_person_words(const struct judged_offer *o, const char *account);
