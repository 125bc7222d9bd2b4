#include "app/people/customer_entry.h"

#include "app/record/lookup_hash.h"
#include "base/text.h"
#include "store/people/customer_ticket.h"

enum gz_err customer_ticket_issue(const struct bank *bank, struct bytes number, struct time now,
                                  char ticket[TICKET_TEXT_SIZE])
{
    uint8_t person[PERSON_HASH_SIZE];
    lookup_hash_person(bank, number, person);
    ticket_generate(ticket);
    DB_SESSION(db, bank->pool);
    DB_BEGIN(db);
    TRY(customer_ticket_add(db, ticket_digest(bytes_str(ticket)), person, time_to_ms(now),
                            time_to_ms(time_add_s(now, TICKET_AGE_S_MAX))));
    return db_commit(db);
}

static enum gz_err note_any_loan(void *has_loan, const struct person_loan *p)
{
    (void)p;
    *(bool *)has_loan = true;
    return GZ_OK;
}

/* GZ_MISSING: the person has neither an account nor a loan. */
static enum gz_err find_or_add_customer(struct db *db, const uint8_t person[PERSON_HASH_SIZE],
                                        struct account *who)
{
    struct account fresh = {.person = "本人", .branch = "手机页面", .role = ROLE_BORROWER};
    bool           has_loan = false;
    text_to_hex((struct bytes){person, PERSON_HASH_SIZE}, fresh.name);
    const enum gz_err e = account_get(db, bytes_str(fresh.name), who);
    if (e != GZ_MISSING) return e;
    TRY(person_loan_list(db, person, note_any_loan, &has_loan));
    *who = fresh;
    return has_loan ? account_add(db, who) : GZ_MISSING;
}

static enum gz_err refuse_entry(struct buf *why, const char *sentence)
{
    TRY(buf_add_str(why, sentence));
    return GZ_DENIED;
}

enum gz_err customer_enter(const struct bank *bank, struct bytes ticket, struct time now,
                           struct account *who, struct buf *why)
{
    uint8_t person[PERSON_HASH_SIZE];
    DB_SESSION(db, bank->pool);
    DB_BEGIN(db);
    enum gz_err e = customer_ticket_take(db, ticket_digest(ticket), time_to_ms(now), person);
    if (e == GZ_MISSING) return refuse_entry(why, "这个链接已经用过，或者已经过期。");
    TRY(e);
    e = find_or_add_customer(db, person, who);
    if (e == GZ_MISSING) return refuse_entry(why, "没有查到您的贷款。如有疑问，请联系贷款的支行。");
    TRY(e);
    if (who->is_disabled || !account_may(who, ACT_PHONE_READ))
        return refuse_entry(why, "您的账号已停用，请联系贷款的支行。");
    return db_commit(db);
}
