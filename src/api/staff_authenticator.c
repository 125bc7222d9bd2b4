#include "api/staff_authenticator.h"

#include "api/socket_command_helpers.h"

static enum gz_err sign_in_staff(void *ctx, const json_t *request, struct time now,
                                 struct account *who, struct buf *why)
{
    DB_SESSION(db, ctx);
    const struct credentials given = command_read_credentials(request);
    return staff_sign_in(db, &given, now, who, why);
}

static enum gz_err load_staff_account(void *ctx, int64_t id, struct page_call *call)
{
    DB_SESSION(db, ctx);
    const enum gz_err e = account_get_by_id(db, id, &call->who);
    return e == GZ_OK && call->who.is_disabled ? GZ_MISSING : e;
}

struct page_authenticator staff_password_authenticator(struct db_pool *pool)
{
    return (struct page_authenticator){
        .ctx = pool, .sign_in = sign_in_staff, .load_account = load_staff_account};
}
