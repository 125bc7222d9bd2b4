#include "app/operation/run_postgres_program.h"

#include <errno.h>
#include <fcntl.h>
#include <grp.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/refusal.h"
#include "host/file.h"

enum { FOLDER_FD = 3, NOT_STARTED = 127, QUOTE_MAX = 600 };

static bool find_program(const char *name, int version, char out[PATH_MAX])
{
    (void)snprintf(out, PATH_MAX, "/usr/lib/postgresql/%d/bin/%s", version, name);
    if (access(out, X_OK) == 0) return true;
    (void)snprintf(out, PATH_MAX, "/usr/pgsql-%d/bin/%s", version, name);
    if (access(out, X_OK) == 0) return true;
    for (const char *at = getenv("PATH"); at != NULL && *at != 0; at += *at == ':') {
        const size_t n = strcspn(at, ":");
        (void)snprintf(out, PATH_MAX, "%.*s/%s", (int)n, at, name);
        if (*at == '/' && access(out, X_OK) == 0) return true;
        at += n;
    }
    return false;
}

/* Runs in the child process. Moves the folder's descriptor to FOLDER_FD and, if running as root,
 * switches to the user who owns the folder. */
static bool pass_folder_fd_and_switch_to_owner(int folder_fd)
{
    struct stat st;
    if (dup2(folder_fd, FOLDER_FD) < 0 || fcntl(FOLDER_FD, F_SETFD, 0) != 0 ||
        fstat(FOLDER_FD, &st) != 0 || chdir("/") != 0)
        return false;
    return geteuid() != 0 ||
           (setgroups(0, NULL) == 0 && setgid(st.st_gid) == 0 && setuid(st.st_uid) == 0);
}

/* Executes the program in the child process. If the parent ends, the child gets SIGQUIT, which
 * stops a server with all its processes. Core dumps are disabled, because they would contain
 * data. */
static void exec_in_child(const char *path, const struct postgres_program_options *options,
                          int stderr_fd, pid_t parent)
{
    sigset_t none;
    (void)sigemptyset(&none);
    (void)sigprocmask(SIG_SETMASK, &none, NULL);
    (void)signal(SIGQUIT, SIG_DFL);
    (void)setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
    (void)dup2(options->stdout_fd >= 0 ? options->stdout_fd : stderr_fd, STDOUT_FILENO);
    (void)dup2(stderr_fd, STDERR_FILENO);
    if (options->folder_fd >= 0 && !pass_folder_fd_and_switch_to_owner(options->folder_fd))
        _exit(NOT_STARTED);
    /* This call must follow the change of user, which clears the parent-death signal. */
    (void)prctl(PR_SET_PDEATHSIG, SIGQUIT);
    options->arguments[0] = path; /* The server finds its libraries through argv[0]. */
    if (getppid() == parent)
        /* NOLINTNEXTLINE(clang-analyzer-optin.taint.*): the operator's PATH may name it. */
        execve(path, (char *const *)(uintptr_t)options->arguments,
               (char *const *)(uintptr_t)options->environment);
    _exit(NOT_STARTED);
}

enum gz_err postgres_program_start(const struct postgres_program_options *options,
                                   struct postgres_program *out, struct buf *why)
{
    char        path[PATH_MAX];
    const pid_t parent = getpid();
    if (!find_program(options->arguments[0], options->version, path))
        return refusef(why, GZ_IO, "本机缺少 %s：请安装 postgresql-%d，或将其程序目录加入 PATH",
                       options->arguments[0], options->version);
    out->complaints = memfd_create("complaints", MFD_CLOEXEC);
    if (out->complaints < 0 || fcntl(out->complaints, F_SETFL, O_APPEND) != 0) return GZ_IO;
    const pid_t pid = fork();
    if (pid == 0) exec_in_child(path, options, out->complaints, parent);
    if (pid < 0) return GZ_IO;
    out->pid = pid;
    return GZ_OK;
}

static void reap_program(struct postgres_program *p, int options)
{
    int         status = 0;
    const pid_t ended = waitpid(p->pid, &status, options);
    if (ended == 0 || (ended < 0 && errno == EINTR)) return;
    p->pid = 0;
    p->has_succeeded = ended > 0 && WIFEXITED(status) && WEXITSTATUS(status) == 0;
}

bool postgres_program_is_running(struct postgres_program *p)
{
    if (p->pid != 0) reap_program(p, WNOHANG);
    return p->pid != 0;
}

bool postgres_program_signal_and_wait(struct postgres_program *p, int signal_number)
{
    if (p->pid != 0) (void)kill(p->pid, signal_number);
    while (p->pid != 0) reap_program(p, 0);
    return p->has_succeeded;
}

void postgres_program_close(struct postgres_program *p)
{
    (void)postgres_program_signal_and_wait(p, SIGQUIT);
    file_close(&p->complaints);
}

/* The program's error output goes into JSON and onto terminals, so only printable ASCII is kept. */
enum gz_err postgres_program_append_stderr(const struct postgres_program *p, struct buf *out)
{
    uint8_t     text[QUOTE_MAX];
    struct stat st;
    if (fstat(p->complaints, &st) != 0) return GZ_IO;
    size_t n = st.st_size < QUOTE_MAX ? (size_t)st.st_size : QUOTE_MAX;
    TRY(file_read_all(p->complaints, text, n, (uint64_t)st.st_size - n));
    for (size_t i = 0; i < n; i++)
        if (text[i] < ' ' || text[i] > '~') text[i] = ' ';
    while (n > 0 && text[n - 1] == ' ') n--;
    return buf_add(out, (struct bytes){text, n});
}
