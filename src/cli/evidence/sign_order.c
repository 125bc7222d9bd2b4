/* guzheng sign-order: an operator's signature under an order to destroy a matter. */
#include <getopt.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "app/evidence/destroy_order.h"
#include "cli/command_permit.h"
#include "cli/commands.h"
#include "cli/evidence/order_words.h"
#include "host/error_text.h"
#include "host/file.h"
#include "host/signer.h"

enum { STATUS_FAILED = 1, ORDER_MODE = 0600, ORDER_MEMORY = 4 * DESTROY_ORDER_MAX };

static const char usage[] =
    "usage: guzheng sign-order --suite gm|intl --name NAME --key K [--yes] [--socket PATH] FILE\n"
    "  经办人在销毁指令 FILE 上签名：先列出待销毁的贷款及其记录，再询问是否签名，\n"
    "  随后将签名写入文件末尾。\n"
    "  须由配置 operators 所列的两名不同经办人各签一次；签名之后不可再改内容。\n"
    "  --key     经办人的私钥 (guzheng keygen --purpose operator)\n"
    "  --name    经办人的名称，与生成私钥时所写相同\n"
    "  --yes     不询问，直接签名；标准输入不是终端时同样不询问\n"
    "  --socket  银行进程的套接字；默认 $GUZHENG_SOCKET，否则 /run/guzheng/bank.sock\n"
    "退出码：0 已签名，1 未签名（未作改动），2 参数错误\n";

struct options {
    const char *name, *key, *file, *socket;
    bool        has_suite, yes, help;
    enum suite  suite;
};

static bool parse(int argc, char **argv, struct options *o)
{
    static const struct option longs[] = {{"suite", required_argument, NULL, 's'},
                                          {"name", required_argument, NULL, 'n'},
                                          {"key", required_argument, NULL, 'k'},
                                          {"socket", required_argument, NULL, 'c'},
                                          {"yes", no_argument, NULL, 'y'},
                                          {"help", no_argument, NULL, 'h'},
                                          {NULL, 0, NULL, 0}};
    for (int c; (c = getopt_long(argc, argv, "", longs, NULL)) != -1;) {
        if (c == 's') o->has_suite = suite_decode(bytes_str(optarg), &o->suite) == GZ_OK;
        else if (c == 'n') o->name = optarg;
        else if (c == 'k') o->key = optarg;
        else if (c == 'c') o->socket = optarg;
        else if (c == 'y') o->yes = true;
        else if (c == 'h') o->help = true;
        else return false;
    }
    o->file = optind < argc ? argv[optind] : NULL;
    return o->help || (o->has_suite && o->name != NULL && o->key != NULL && optind + 1 == argc);
}

static enum gz_err refuse(const struct options *o, enum gz_err e, const char *what)
{
    fprintf(stderr, "guzheng sign-order: %s: %s\n", o->file, what);
    return e;
}

/* The text, with the lines of who has signed before. order stands in memory. */
static enum gz_err read_order(const struct options *o, struct buf *wire, struct buf *memory,
                              struct note *note, struct destroy_order *order)
{
    DEFER(buf_fini) struct buf file = {0};
    const char                *why = "";
    enum gz_err                e = file_read(o->file, DESTROY_ORDER_MAX, &file);
    if (e != GZ_OK) return refuse(o, e, error_text(e));
    e = destroy_order_clean(buf_bytes(&file), wire, &why);
    if (e != GZ_OK) return refuse(o, e, why);
    if (note_decode(buf_bytes(wire), note) != GZ_OK) *note = (struct note){buf_bytes(wire), {0}};
    TRY(buf_reserve(memory, ORDER_MEMORY));
    struct arena arena = {.p = memory->p, .cap = ORDER_MEMORY};
    e = destroy_order_decode(note->text, &arena, order, &why);
    return e == GZ_OK ? GZ_OK : refuse(o, e, why);
}

static enum gz_err open_signer(const struct options *o, const struct note *note,
                               struct signer **out)
{
    const enum gz_err e = signer_open(o->key, o->suite, KEY_OPERATOR, bytes_str(o->name), out);
    if (e != GZ_OK) return refuse(o, e, "私钥不可用，须为 --suite 的 PKCS#8 PEM，权限 0600");
    if (!destroy_order_has_signed(note, signer_key(*out))) return GZ_OK;
    return refuse(o, GZ_CONFLICT, "该经办人（或该私钥）已签名：另一处签名须由另一名经办人完成");
}

/* Scripts have no terminal, and have decided. */
static enum gz_err ask_consent(const struct options *o)
{
    char answer[8] = "";
    if (o->yes || isatty(STDIN_FILENO) == 0) return GZ_OK;
    printf("以 %s 的名义签名？输入 yes 签名，输入其他内容取消：", o->name);
    (void)fflush(stdout);
    const bool is_yes = fgets(answer, sizeof answer, stdin) != NULL && strcmp(answer, "yes\n") == 0;
    return is_yes ? GZ_OK : refuse(o, GZ_DENIED, "未签名");
}

static enum gz_err add_signature(struct signer *s, const struct note *note,
                                 struct buf *signed_order)
{
    const bool ends = note->text.p[note->text.n - 1] == '\n';
    TRY(buf_add(signed_order, note->text));
    if (!ends) TRY(buf_add_byte(signed_order, '\n'));
    const size_t text_n = signed_order->n;
    TRY(buf_add_byte(signed_order, '\n'));
    TRY(buf_add(signed_order, note->lines));
    DEFER(buf_fini) struct buf text = {0};
    TRY(buf_add(&text, bytes_slice(buf_bytes(signed_order), 0, text_n)));
    return signer_sign_note(s, buf_bytes(&text), signed_order);
}

static enum gz_err run(const struct options *o)
{
    DEFER(buf_fini) struct buf        wire = {0}, memory = {0}, out = {0};
    DEFER(signer_free) struct signer *s = NULL;
    struct note                       note, made;
    struct destroy_order              order;
    TRY(read_order(o, &wire, &memory, &note, &order));
    TRY(open_signer(o, &note, &s));
    TRY(order_words_print(&order, &note, o->socket));
    TRY(ask_consent(o));
    TRY(add_signature(s, &note, &out));
    if (note_decode(buf_bytes(&out), &made) != GZ_OK)
        return refuse(o, GZ_MALFORMED, "内容含有换行以外的控制字符，不能签名");
    TRY(command_permit_order(o->socket, buf_bytes(&out), order.reason));
    const enum gz_err e = file_replace(o->file, buf_bytes(&out), ORDER_MODE);
    if (e != GZ_OK) return refuse(o, e, error_text(e));
    printf("已签名：%s\n", o->name);
    return GZ_OK;
}

int command_sign_order(int argc, char **argv)
{
    struct options o = {0};
    if (!parse(argc, argv, &o)) {
        fputs(usage, stderr);
        return STATUS_USAGE;
    }
    if (o.help) return fputs(usage, stdout) < 0;
    return run(&o) == GZ_OK ? STATUS_OK : STATUS_FAILED;
}
