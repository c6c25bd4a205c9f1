@rem Runs Maven for this build, as mvnw does on other systems. Needs a JDK 17 or newer and nothing else.
@echo off
setlocal disableDelayedExpansion
call "%~dp0.mvn\wrapper\jdk.cmd" mvnw
if errorlevel 1 exit /b 1
for %%j in (javac.exe) do set "javac=%%~$PATH:j"
if defined javac goto maven
echo mvnw: this Java is a JRE without a compiler: install a JDK 17 or newer, or set JAVA_HOME to one>&2
exit /b 1

:maven
if not defined MAVEN_USER_HOME set "MAVEN_USER_HOME=%USERPROFILE%\.m2"
set "maven=%MAVEN_USER_HOME%\wrapper\dists\meshspan-maven-3.9.16\bin\mvn.cmd"
if exist "%maven%" goto run

rem A Maven on the PATH will do from 3.8.6 on.
set "installed=0"
for /f "tokens=1-5 delims=.- " %%a in ('mvn.cmd --version 2^>nul') do if "%%b"=="Maven" set /a "installed=%%c*10000+%%d*100+%%e"
if %installed% geq 30806 for %%m in (mvn.cmd) do set "maven=%%~$PATH:m"
if exist "%maven%" goto run
java "%~dp0.mvn\wrapper\FetchMaven.java" "%~dp0.mvn\wrapper\maven-wrapper.properties" "%maven:\bin\mvn.cmd=%"
if errorlevel 1 exit /b 1

:run
rem Modules are built in parallel, except with the tests that need the machine to themselves. The first -T wins.
set "threads=-T1.5C"
for %%a in (%*) do for %%p in (integration -Pintegration soak -Psoak) do if "%%~a"=="%%p" set "threads="
"%maven%" %* %threads%
