#include "cli/operation/packaged_service.h"

#include <grp.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

#include "process/commands.h"
#include "process/process.h"

#define SERVICE_USER "guzheng"

bool packaged_service_has_manager(void)
{
    return access("/run/systemd/system", F_OK) == 0;
}

enum gz_err packaged_service_become_user(void)
{
    const struct passwd *user = getpwnam(SERVICE_USER);
    if (user == NULL) {
        fputs("guzheng: 没有用户 " SERVICE_USER "：请先安装软件包，或用 --folder 另指目录\n",
              stderr);
        return GZ_MISSING;
    }
    const uid_t uid = user->pw_uid;
    const gid_t gid = user->pw_gid;
    if (setenv("HOME", user->pw_dir, 1) == 0 && chdir(user->pw_dir) == 0 &&
        initgroups(SERVICE_USER, gid) == 0 && setgid(gid) == 0 && setuid(uid) == 0)
        return GZ_OK;
    perror("guzheng: 无法改用用户 " SERVICE_USER " 及其主目录");
    return GZ_DENIED;
}

enum gz_err packaged_service_become_owner(const struct stat *file)
{
    if (setgroups(0, NULL) == 0 && setgid(file->st_gid) == 0 && setuid(file->st_uid) == 0)
        return GZ_OK;
    perror("guzheng: 无法改用银行目录的属主");
    return GZ_DENIED;
}

static int wait_for_exit_status(pid_t child)
{
    int status = 0;
    if (child < 0 || waitpid(child, &status, 0) != child) return PROCESS_FAILED;
    return WIFEXITED(status) ? WEXITSTATUS(status) : PROCESS_FAILED;
}

int packaged_service_fork(int (*work)(void *ctx), void *ctx)
{
    (void)fflush(stdout);
    const pid_t child = fork();
    if (child != 0) return wait_for_exit_status(child);
    const int status = work(ctx);
    _exit(fflush(stdout) == 0 ? status : PROCESS_FAILED);
}

static int execute_program(void *ctx)
{
    char *const *arguments = *(char *const **)ctx;
    (void)execvp(arguments[0], arguments);
    return PROCESS_FAILED;
}

bool packaged_service_run(const char *const *arguments)
{
    return packaged_service_fork(execute_program, (void *)&arguments) == STATUS_OK;
}

bool packaged_service_is_active(const char *unit)
{
    return packaged_service_run((const char *[]){"systemctl", "is-active", "--quiet", unit, NULL});
}

enum gz_err packaged_service_start(const char *unit, const char *verb)
{
    if ((verb == NULL || !packaged_service_is_active(unit) ||
         packaged_service_run((const char *[]){"systemctl", verb, unit, NULL})) &&
        packaged_service_run(
            (const char *[]){"systemctl", "enable", "--now", "--quiet", unit, NULL}))
        return GZ_OK;
    fprintf(stderr, "guzheng: 服务 %s 未能启动：原因见 journalctl -u %s\n", unit, unit);
    return GZ_IO;
}
