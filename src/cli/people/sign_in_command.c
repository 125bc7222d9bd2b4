/* guzheng sign-in: signs in once for all the commands of a working day. */
#include <stdio.h>

#include "cli/bank_client.h"
#include "cli/commands.h"
#include "cli/kept_session.h"
#include "cli/read_password.h"
#include "cli/print_usage_error.h"
#include "host/json_ref.h"
#include "host/command_line_options.h"

static const char sign_in_usage[] =
    "usage: guzheng sign-in --user NAME [--socket PATH]\n"
    "       guzheng sign-in --end [--socket PATH]\n"
    "  启用实名管理 (people: named) 后登录命令行，8 小时内的命令无须再输入 --user 和密码。\n"
    "  密码、动态口令从标准输入读取，每项一行。--end 退出登录。法院人员须指明受理平台的套接字。\n"
    "  登录状态保存在 $GUZHENG_SESSION 所指的文件中，默认为 ~/.guzheng-session。\n"
    "退出码：0 完成，1 被拒绝，2 参数错误\n";

/* Ends the saved session and signs in as `user`. If `user` is NULL, only signs out. */
static enum gz_err sign_out_then_sign_in_user(const char *socket, const char *user, struct buf *why)
{
    DEFER(bank_client_close) struct bank_client *client = NULL;
    DEFER(password_input_fini) struct buf        password = {0};
    DEFER(json_unref) json_t                    *empty = json_object(), *answer = NULL;
    struct bytes                                 token = {0};
    TRY(bank_client_open_to(SERVICE_EITHER, socket, &client));
    bank_client_word_refusals(client, "未能登录或退出");
    if (saved_session_token_exists())
        TRY(bank_client_call(client, "/control/session/end", empty, &answer));
    if (user != NULL) {
        TRY(password_input_read(&password, why));
        TRY(bank_client_sign_in(client, user, buf_bytes(&password), &token));
    }
    const enum gz_err e = save_session_token(token);
    if (e != GZ_OK)
        TRY(buf_add_str(why, "无法保存登录状态：请用 GUZHENG_SESSION 指定可写的文件\n"));
    return e;
}

int command_sign_in(int argc, char **argv)
{
    DEFER(buf_fini) struct buf  why = {0};
    const char                 *user = NULL, *socket = NULL;
    bool                        ends = false, is_help = false;
    const struct command_option options[] = {{"user", .text = &user},
                                             {"socket", .text = &socket},
                                             {"end", .flag = &ends},
                                             {"help", .flag = &is_help, .stops_parsing = true},
                                             {0}};
    const bool                  is_good = options_parse_despite_errors(argc, argv, options);
    if (is_help) return fputs(sign_in_usage, stdout) < 0;
    if (!is_good || optind != argc || ends == (user != NULL))
        return print_usage_and_fail(sign_in_usage);
    const enum gz_err e = sign_out_then_sign_in_user(socket, user, &why);
    if (why.n > 0) fprintf(stderr, "guzheng sign-in: %.*s", (int)why.n, (const char *)why.p);
    if (e == GZ_OK) puts(ends ? "已退出。" : "已登录，8 小时内有效。");
    return e != GZ_OK;
}
