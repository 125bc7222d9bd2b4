#include "app/people/customer_sign_in.h"

#include "app/people/assurance.h"
#include "app/people/customer_loans.h"
#include "app/record/lookup_hash.h"
#include "base/refusal.h"
#include "base/text.h"
#include "host/json_member.h"

enum { FRESH_CHECK_S = 300 };
static_assert((int)TICKET_FIRMS_MAX <= (int)VISIT_FIRMS_MAX, "a visit holds a ticket's firms");

enum gz_err customer_sign_in_ticket_issue(const struct bank *bank, const json_t *request,
                                          struct time now, char ticket[TICKET_TEXT_SIZE])
{
    const json_t *firms = json_object_get(request, "firms");
    struct time   checked;
    TRY(time_decode(json_member_bytes(request, "checked_at"), &checked));
    struct customer_sign_in_data visit = {.identity_verified_s = checked.s,
                                          .firms_n = json_array_size(firms)};
    lookup_hash_person(bank, json_member_bytes(request, "number"), visit.person_hash);
    for (size_t i = 0; i < visit.firms_n; i++)
        visit.firm_hashes[i] =
            lookup_hash_sought(bank, bytes_str(json_string_value(json_array_get(firms, i))));
    sign_in_ticket_generate(ticket);
    DB_SESSION(db, bank->pool);
    DB_BEGIN(db);
    TRY(customer_ticket_add(db, sign_in_ticket_hash(bytes_str(ticket)), &visit, time_to_ms(now),
                            time_to_ms(time_add_s(now, TICKET_AGE_S_MAX))));
    return db_commit(db);
}

/* Finds or creates the customer's account. GZ_MISSING: the person has neither an account nor a
 * loan. */
static enum gz_err find_or_add_customer(struct db *db, const uint8_t person[PERSON_HASH_SIZE],
                                        struct account *who)
{
    struct account        fresh = {.person = "本人", .branch = "手机页面", .role = ROLE_BORROWER};
    struct customer_loans loans;
    text_to_hex((struct bytes){person, PERSON_HASH_SIZE}, fresh.name);
    const enum gz_err e = account_get(db, bytes_str(fresh.name), who);
    if (e != GZ_MISSING) return e;
    TRY(customer_loans_list(db, person, &loans));
    *who = fresh;
    return loans.n > 0 ? account_add(db, who) : GZ_MISSING;
}

/* Redeems the sign-in ticket. GZ_MISSING: another request has just used the ticket. */
static enum gz_err redeem_sign_in_ticket(struct db *db, struct hash digest, struct time now,
                                         struct account *who, struct buf *why)
{
    struct customer_sign_in_data visit;
    DB_BEGIN(db);
    TRY(customer_ticket_redeem(db, digest, time_to_ms(now), &visit));
    TRY(customer_last_sign_in_put(db, &visit));
    const enum gz_err e = find_or_add_customer(db, visit.person_hash, who);
    if (e == GZ_MISSING)
        return refuse(why, GZ_DENIED, "没有查到您的贷款。如有疑问，请联系贷款的支行。");
    TRY(e);
    if (who->is_disabled || !account_role_allows(who, ACT_PHONE_READ))
        return refuse(why, GZ_DENIED, "您的账号已停用，请联系贷款的支行。");
    return db_commit(db);
}

/* The ticket is looked up first, so that an invalid one does not take the database's write lock. */
enum gz_err customer_sign_in(const struct bank *bank, struct bytes ticket, struct time now,
                             struct account *who, struct buf *why)
{
    const struct hash            digest = sign_in_ticket_hash(ticket);
    struct customer_sign_in_data visit;
    DB_SESSION(db, bank->pool);
    enum gz_err e = customer_ticket_get(db, digest, time_to_ms(now), &visit);
    if (e == GZ_OK) e = redeem_sign_in_ticket(db, digest, now, who, why);
    return e == GZ_MISSING ? refuse(why, GZ_DENIED, "这个链接已经用过，或者已经过期。") : e;
}

enum gz_err customer_require_recent_id_check(struct db *db, const uint8_t person[PERSON_HASH_SIZE],
                                             struct time now, struct buf *why)
{
    struct customer_sign_in_data visit;
    if (!people_are_named()) return GZ_OK;
    TRY(customer_last_sign_in_get(db, person, &visit));
    if (now.s - visit.identity_verified_s <= FRESH_CHECK_S) return GZ_OK;
    return refuse(why, GZ_DENIED,
                  "需要再确认一次是您本人。请从手机银行重新进入（或者重新登录），"
                  "然后马上再办一次。");
}
