#include "app/sign_in_ticket_request.h"

#include "core/base64.h"
#include "host/host.h"
#include "host/json_type_conversions.h"

enum { TICKET_NUMBER_MAX = 32, TICKET_ABOUT_MAX = 300, TICKET_BYTES = 32 };

static bool is_id_number_or_credit_code(const json_t *value)
{
    const size_t n = json_string_length(value);
    return n > 0 && n <= TICKET_NUMBER_MAX &&
           strspn(json_string_value(value), "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ") == n;
}

const char *sign_in_ticket_validate_request(const json_t *body, struct time now)
{
    const json_t *firms = json_object_get(body, "firms"), *about = json_object_get(body, "about");
    struct party_sign_in_event  e = {ENTRY_ISSUE_TICKET, .by = {.at = now, .role = ROLE_CALLER}};
    struct party_sign_in_ticket ticket;
    struct party_sign_in_result answer = {0};
    bool fits = is_id_number_or_credit_code(json_object_get(body, "number")) &&
                json_is_array(firms) && json_array_size(firms) <= TICKET_FIRMS_MAX;
    JSON_EACH(firm, firms) fits &= is_id_number_or_credit_code(firm);
    if (!fits) return "number 须为 1 至 32 位数字或大写字母，firms 须为至多 100 个此类号码的列表";
    if (about != NULL && (!json_is_string(about) || json_string_length(about) > TICKET_ABOUT_MAX))
        return "about 须为案号，至多 300 字节";
    if (time_decode(bytes_str(json_member_str(body, "checked_at")), &e.checked_at) != GZ_OK ||
        party_sign_in_handle_event(&(struct party_sign_in_state){.tickets = &ticket}, &e,
                                   &answer) != STEP_ACCEPTED)
        return "checked_at 须为过去 300 秒以内的时间 (RFC 3339)：请重新核验身份，并核对时钟";
    assert(answer.effects.n == 0);
    return NULL;
}

void sign_in_ticket_generate(char ticket[TICKET_TEXT_SIZE])
{
    uint8_t secret[TICKET_BYTES];
    random_bytes(secret, sizeof secret);
    base64_encode(BASE64_URL_BARE, BYTES_OF(secret), ticket);
    ticket[TICKET_TEXT_SIZE - 1] = 0;
}

struct hash sign_in_ticket_hash(struct bytes ticket)
{
    return hash_of(SUITE_GM, ticket);
}

enum gz_err sign_in_ticket_write_response(const char *ticket, const char *customer, struct buf *out)
{
    TRY(buf_addf(out, "{\"ticket\":\"%s\",\"expires_in\":%d", ticket, TICKET_AGE_S_MAX));
    if (customer != NULL) TRY(buf_addf(out, ",\"customer\":\"%s\"", customer));
    return buf_add_byte(out, '}');
}
