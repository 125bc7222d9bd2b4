#include "cli/read_password.h"

#include <stdio.h>
#include <string.h>
#include <termios.h>
#include <unistd.h>

#include "base/refusal.h"

enum { LINE_SIZE = 1024 };

void password_input_fini(struct buf *password)
{
    if (password->p != NULL) explicit_bzero(password->p, password->cap);
    buf_fini(password);
}

static bool set_terminal_echo(bool is_shown)
{
    struct termios t;
    if (tcgetattr(STDIN_FILENO, &t) != 0) return false;
    if (is_shown) t.c_lflag |= ECHO;
    else t.c_lflag &= ~(tcflag_t)ECHO;
    return tcsetattr(STDIN_FILENO, TCSAFLUSH, &t) == 0;
}

static enum gz_err read_input_line(const char *prompt, bool is_secret, struct buf *out,
                                   struct buf *why)
{
    char       line[LINE_SIZE];
    const bool is_terminal = isatty(STDIN_FILENO) == 1;
    if (is_terminal) {
        fprintf(stderr, "%s%s：", prompt, is_secret ? " (不显示)" : "");
        (void)set_terminal_echo(!is_secret);
    }
    const char *got = fgets(line, sizeof line, stdin);
    if (is_terminal && is_secret) {
        (void)set_terminal_echo(true);
        fputc('\n', stderr);
    }
    if (got == NULL || line[strcspn(line, "\r\n")] == 0 || line[0] == '\n' || line[0] == '\r')
        return refuse_all(why, GZ_MISSING, "未提供", prompt, "：请从标准输入给出，一行\n");
    line[strcspn(line, "\r\n")] = 0;
    const enum gz_err e = buf_add_str(out, line);
    explicit_bzero(line, sizeof line);
    return e;
}

enum gz_err secret_input_read(const char *prompt, struct buf *out, struct buf *why)
{
    return read_input_line(prompt, true, out, why);
}

enum gz_err shown_input_read(const char *prompt, struct buf *out, struct buf *why)
{
    return read_input_line(prompt, false, out, why);
}

enum gz_err password_input_read(struct buf *password, struct buf *why)
{
    return secret_input_read("密码", password, why);
}
