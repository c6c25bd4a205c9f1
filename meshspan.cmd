@rem Runs the meshspan command: as it was installed, or from the source folder, where it first builds what is missing or
@rem older than its sources. Needs a Java 17 or newer and nothing else; a JDK where it builds.
@echo off
setlocal disableDelayedExpansion
set "typed=%~0"
if exist "%~dp0.mvn" goto source
set "lib=%~dp0..\lib"
set "jar=%lib%\meshspan.jar"
call "%lib%\java.cmd" meshspan
if errorlevel 1 exit /b 1
goto run

:source
set "lib=%~dp0."
set "jar=%~dp0cli\target\meshspan.jar"
call "%~dp0.mvn\wrapper\jdk.cmd" meshspan
if errorlevel 1 exit /b 1
set "launcher=%~dp0target\launcher"
if not exist "%launcher%\IncrementalBuild.class" javac -d "%launcher%" "%~dp0.mvn\wrapper\IncrementalBuild.java"
if errorlevel 1 exit /b 1
java -XX:TieredStopAtLevel=1 -cp "%launcher%" IncrementalBuild "%~dp0." %*
if errorlevel 1 exit /b 1

:run
rem From 24 on a JVM warns, in four lines, of what Armeria's queues have always done.
set "quiet="
if %major% geq 24 set "quiet=--sun-misc-unsafe-memory-access=allow"
set "tuning="
if "%~1"=="watch" if not defined JAVA_TOOL_OPTIONS if not defined JDK_JAVA_OPTIONS if not defined _JAVA_OPTIONS set "tuning=-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xms32m -Xmn16m -XX:MinHeapFreeRatio=20"
java %quiet% %tuning% "-XX:Flags=%lib%\meshspan.flags" -Dmeshspan.terminal=true "-Dmeshspan.command=%typed%" -Djdk.console=java.base -jar "%jar%" %*
exit /b %errorlevel%
